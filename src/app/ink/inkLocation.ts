import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { readInkNames } from '../../loading/stored/readInk.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { DraftStore } from '../../store/drafts/DraftStore.ts'
import { usePlayer } from '../../store/player/player.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { isSummaryOpen } from '../../store/summary.ts'
import { mainView } from '../../store/view.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { findKeyStepOfScreen } from '../lecture/lectureScreens.ts'
import { isInLecture, isRunFollowingLectureKeySteps, useLecture } from '../lecture/lectureStore.ts'
import { hasInkInDocument, type InkLocation, useInkVersion } from './inkStorage.ts'
import { hashValue, nameLectureDocument, nameLectureScreen } from './screenNames.ts'

// A cache, because the location is computed at every change of the player.
const scenarioHashes = new WeakMap<Scenario, string>()

const hashScenario = (scenario: Scenario): string =>
  getOrCompute(scenarioHashes, scenario, () => hashValue(toScenarioDocument(scenario)))

/**
 * The hash of a scenario includes its title, and stored ink has that hash in its key. So for the hash of each renamed
 * scenario, this store holds the names of the `run` and the `branch` under which its ink is stored.
 */
const namesBeforeRename = new DraftStore<Readonly<Record<string, string>>>('runInkNames.', readInkNames)

const nameRun = ({ source, scenario }: LoadedRun): string =>
  source.builtIn ?? namesBeforeRename.read(hashScenario(scenario))?.run ?? hashScenario(scenario)

function nameBranch(run: LoadedRun): string {
  if (run.branch !== 0) return hashScenario(scenarioOfCurrentBranch(run))
  // Like every edit, renaming turns the branch on screen into the main branch.
  return (run.source.builtIn === undefined && namesBeforeRename.read(hashScenario(run.scenario))?.branch) || 'main'
}

/** Calls `rename`, and gives the renamed run the ink of the run on screen. */
export function keepInkThroughRename(rename: () => void): void {
  const before = getRunOfMainSession()
  rename()
  const after = getRunOfMainSession()
  if (before === undefined || after === undefined || after.scenario === before.scenario) return
  const hasInk = (run: LoadedRun) => hasInkInDocument({ document: `run/${nameRun(run)}`, screen: '' })
  if (hasInk(after) && !hasInk(before)) return
  namesBeforeRename.write(hashScenario(after.scenario), { run: nameRun(before), branch: nameBranch(before) }, false)
  useInkVersion.setState((version) => version + 1, true)
}

function nameStepOfRun(run: LoadedRun): string {
  return `${nameBranch(run)}/${isSummaryOpen() ? 'summary' : (usePlayer.getState().targetStep ?? run.cursor)}`
}

/** Returns undefined while the next screen loads. */
export function findInkLocation(): InkLocation | undefined {
  const { page } = mainView.getState()
  const run = page === undefined ? getRunOfMainSession() : undefined
  const { lecture, screen, isLoading } = useLecture.getState()
  if (lecture && screen && isInLecture()) {
    if (isLoading) return undefined
    // A run that the lecturer has changed or steps through has many pictures on one screen of the lecture.
    const isTask = findKeyStepOfScreen(lecture, screen)?.kind === 'task'
    const step = run && !isTask && !isRunFollowingLectureKeySteps(run) ? `/${nameRun(run)}/${nameStepOfRun(run)}` : ''
    return { document: nameLectureDocument(lecture), screen: nameLectureScreen(lecture, screen) + step }
  }
  if (page === undefined) return run && { document: `run/${nameRun(run)}`, screen: nameStepOfRun(run) }
  return {
    document: page.kind === 'lab' ? `page/${page.lab}/${page.id}` : `page/${page.kind}`,
    screen: hashValue('rest' in page ? page.rest : ''),
  }
}

export const subscribeToInkLocation = (onChange: () => void): (() => void) =>
  combineCleanups(
    ...[mainView, mainSession, usePlayer, useLecture, useInkVersion].map((store) => store.subscribe(onChange)),
  )
