import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { findById, findByName, idsOfItems, namesOfItems } from '../../engine/text/collections.ts'
import { findSimilarNames, formatSuggestions } from '../../engine/text/similarNames.ts'
import type { Lab, LabWithContents } from '../../labs/lab.ts'
import type { PreparedScenario } from '../../loading/prepareScenario.ts'
import { findScenarioOfLabUrl } from '../../loading/stored/readUrlNames.ts'
import { loadProtocol } from '../../narration/registry.ts'
import { isEmbedded } from '../../store/embedded.ts'
import type { StackLayerView } from '../../store/layerLens.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { prepareScenarioInBrowser } from '../../store/loading/scenarioFiles.ts'
import { scenariosThatOpenInKeyStepsMode } from '../../store/player/steppingMode.ts'
import type { ScenarioSource } from '../../store/session/openRun.ts'
import { type ParsedLink, parseLink } from '../../store/url/link.ts'
import { loadLabViews, loadLabWithContents } from '../shell/labLoaders.ts'

/**
 * The loaded scenario that a link points to. If the link selects one layer of the run, such as HDFS, `lens` is that
 * layer.
 */
export interface LinkTarget extends PreparedScenario {
  readonly link: ParsedLink
  readonly source: ScenarioSource
  /** False if the link names only a lab or a scenario. The run then opens at the start of the lesson. */
  readonly hasStep: boolean
  readonly lens?: StackLayerView
}

/** The reason why a link cannot be opened, as text for a notice. */
export interface LinkOpeningError {
  readonly title: string
  readonly lines: readonly string[]
  /** True after a network failure, when a retry may succeed. */
  readonly canRetry?: boolean
  /** The unvalidated scenario from the link. Present only if this scenario is invalid or its code throws an error. */
  readonly document?: unknown
}

/** Marks a browser history entry whose scenario is too large for a link. Its URL names only the lab. */
export const TOO_LARGE_FOR_LINK_MARKER = 'unlinked'

const LAB_LOAD_ERROR: LinkOpeningError = {
  title: 'Could not load the topic for this link',
  lines: ['Check your connection.'],
  canRetry: true,
}

/** Loads the scenario that a link points to, together with its protocol and views. */
export async function loadLinkTarget(path: string, labs: readonly Lab[]): Promise<LinkTarget | LinkOpeningError> {
  const target = await loadRun(path, labs)
  if ('title' in target || target.link.layer === undefined) return target
  const { lab, layer } = target.link
  const named = (wanted: string | undefined) => findById(labs, wanted) as Lab
  try {
    const lenses = (await named(lab).loadLenses?.()) ?? []
    const lens = findById(lenses, layer)
    const known = idsOfItems(lenses).join(', ') || 'none'
    if (lens === undefined)
      return { title: `There is no layer named “${layer}”`, lines: [`Layers in this run: ${known}.`] }
    await loadLabViews(named(lens.lab))
    return { ...target, lens }
  } catch {
    return LAB_LOAD_ERROR
  }
}

async function loadRun(path: string, labs: readonly Lab[]): Promise<LinkTarget | LinkOpeningError> {
  const named = findById(labs, path.split('/')[1])
  let lab: LabWithContents | undefined
  try {
    if (named !== undefined)
      [lab] = await Promise.all([loadLabWithContents(named), loadProtocol(named.id), loadLabViews(named)])
  } catch {
    return LAB_LOAD_ERROR
  }
  if (path.split('/')[1] === 'topics')
    return { title: 'There is no such topic', lines: ['The Topics menu at the top lists all topics.'] }
  const parsed = parseLink(path)
  if (!parsed.ok) return parsed.problem
  const { link } = parsed
  if (lab === undefined) {
    const titles = labs.map(({ id, title }) => `${title} (${id})`)
    return { title: `There is no topic named “${link.lab}”`, lines: [`Available topics: ${titles.join(', ')}.`] }
  }
  for (const { name, opensInKeySteps } of lab.scenarios) if (opensInKeySteps) scenariosThatOpenInKeyStepsMode.add(name)
  const hasStep = Boolean(path.split('/')[3])
  let written = link.scenario.kind === 'own' ? link.scenario.scenario : undefined
  if (link.scenario.kind === 'first' && history.state === TOO_LARGE_FOR_LINK_MARKER)
    written = (await import('./unlinkedScenario.ts').catch(() => undefined))?.readScenarioTooLargeForLink(lab.id)
  if (written !== undefined) {
    const own = await prepareScenarioInBrowser(written)
    if (!own.ok) {
      const document = own.isCodeError ? toScenarioDocument(written) : undefined
      return { title: 'Could not open the scenario in this link', lines: own.lines, document }
    }
    return { ...own, link, hasStep, scenario: await withOriginalKeySteps(own.scenario), source: { builtIn: undefined } }
  }
  const name = link.scenario.kind === 'builtIn' ? link.scenario.name : findScenarioOfLabUrl(lab, isEmbedded)
  if (RECORDED_JOB_NAME.test(name)) {
    const served = await loadBuiltInScenario(name)
    if (!served.ok) return { title: 'Could not load the recorded job', lines: [RECORDED_JOB_HINT] }
    return { ...served, link, hasStep, source: { builtIn: undefined } }
  }
  const file = findByName(lab.scenarios, name)
  if (file === undefined && name !== lab.blankScenario) return unknownScenarioError(lab, name)
  const loaded = await loadBuiltInScenario(name)
  if (!loaded.ok) return { title: `Could not load “${file?.title ?? name}”`, lines: loaded.lines, canRetry: true }
  // For the blank scenario, `builtIn` is undefined, so it opens as a custom scenario, as it does from the menu.
  return { ...loaded, link, hasStep, source: { builtIn: file?.name } }
}

/** Matches the scenario name under which the command `clusterscope streaming --open` serves the user's own job. */
const RECORDED_JOB_NAME = /^recorded-[0-9a-f]{16}$/
const RECORDED_JOB_HINT = 'This link works only while “clusterscope streaming --open” is running.'

/** An edited scenario from a link inherits the key steps of the built-in scenario that it is based on. */
async function withOriginalKeySteps(scenario: Scenario): Promise<Scenario> {
  if (scenario.basedOn === undefined) return scenario
  const original = await loadBuiltInScenario(scenario.basedOn)
  const keySteps = scenario.beats ?? (original.ok ? original.scenario.beats : undefined)
  return keySteps ? { ...scenario, beats: keySteps } : scenario
}

function unknownScenarioError(lab: LabWithContents, name: string): LinkOpeningError {
  const names = findSimilarNames(name, namesOfItems(lab.scenarios))
  const titles = lab.scenarios.flatMap((scenario) => (names.includes(scenario.name) ? [`“${scenario.title}”`] : []))
  return {
    title: `There is no scenario named “${name}”`,
    lines: [titles.length > 0 ? formatSuggestions(titles) : 'The Topics menu at the top leads to all lessons.'],
  }
}
