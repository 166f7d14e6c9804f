import type { Scenario } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import type { Lab } from '../../labs/lab.ts'
import { findLabById } from '../../labs/registry.ts'
import type { PreparedScenario } from '../../loading/prepareScenario.ts'
import { readScenario } from '../../loading/readScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { isLectureExportIframe, isLecturePreviewIframe } from '../../store/embedded.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { fetchTextFile } from '../../store/loading/scenarioFiles.ts'
import type { BranchTree } from '../../store/session/branchTree.ts'
import { loadLabViews, loadLabWithContents } from '../shell/labLoaders.ts'
import { loadLabPage } from '../shell/labPages.ts'
import { prepareScenarioOfLectureStop } from './loadScenarioOfLectureStop.ts'
import { recordLectureStop } from './preview/recordLectureStop.ts'

type ScenarioOfStop = string | Scenario

/** A scenario whose lab is loaded. It has a `tree` if its run has been recorded in advance. */
type RunOfStop = PreparedScenario & { readonly tree?: BranchTree }

function findLab(id: string | undefined): Lab {
  const lab = findLabById(id)
  if (lab === undefined) throw new Error(`There is no topic named “${id}”.`)
  return lab
}

/** Loads the page that a stop names as `LAB/PAGE`. */
export async function loadPageOfStop(path: string): Promise<{ lab: string; id: string }> {
  const [lab = '', id = ''] = path.split('/')
  const contents = await loadLabWithContents(findLab(lab))
  const entry = findById(contents.pages, id)
  if (entry) await loadLabPage(contents, entry)
  return { lab, id }
}

function loadLabOfScenario({ lab, basedOn }: Scenario): Promise<unknown> {
  return Promise.all([
    loadLabWithContents(findLab(lab)),
    loadLabViews(findLab(lab)),
    basedOn && loadBuiltInScenario(basedOn),
  ])
}

/** Setting up a larger system would delay the key presses on the current screen. */
const MAX_NODES_IN_ADVANCE = 256

let recordedInAdvance: { readonly source: ScenarioOfStop; readonly run: RunOfStop } | undefined

/** Prepares the next call of `loadRunOfStop`. After `signal` aborts, the promise may never settle. */
export async function recordRunInAdvance(source: ScenarioOfStop, signal: AbortSignal): Promise<void> {
  const read =
    typeof source === 'string'
      ? await readScenario(await fetchTextFile(`scenarios/${source}.json`))
      : { ok: true as const, scenario: source }
  if (!read.ok) return
  const { scenario } = read
  await loadLabOfScenario(scenario)
  const { userCode, nodeCount } = getLoadedProtocol(scenario.lab).format
  // A lecturer's own functions can take long, and the progress of any function would appear on the current screen.
  const mayRunFunctions = userCode && (typeof source !== 'string' || !userCode.isReady(scenario))
  if (mayRunFunctions || (nodeCount?.(scenario) ?? 0) > MAX_NODES_IN_ADVANCE) return
  const { prepared, tree } = await recordLectureStop(source, signal)
  recordedInAdvance = { source, run: { ...prepared, tree } }
}

/** Throws an error with a message for the user. */
export async function loadRunOfStop(source: ScenarioOfStop): Promise<RunOfStop> {
  const recorded = recordedInAdvance
  if (recorded?.source === source) {
    // The session goes on to change the tree's recording, so it serves only once.
    recordedInAdvance = undefined
    return recorded.run
  }
  const prepared = await prepareScenarioOfLectureStop(source, {
    isPreview: isLecturePreviewIframe && !isLectureExportIframe,
  })
  await loadLabOfScenario(prepared.scenario)
  return prepared
}
