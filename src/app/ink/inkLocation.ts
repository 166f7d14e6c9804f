import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { usePlayer } from '../../store/player/player.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { findKeyStepOfScreen } from '../lecture/lectureScreens.ts'
import { isInLecture, isRunFollowingLectureKeySteps, useLecture } from '../lecture/lectureStore.ts'
import type { InkLocation } from './inkStorage.ts'
import { hashValue, nameLectureDocument, nameLectureScreen } from './screenNames.ts'

// A cache, because the location is computed at every change of the player.
const scenarioHashes = new WeakMap<Scenario, string>()

const hashScenario = (scenario: Scenario): string =>
  getOrCompute(scenarioHashes, scenario, () => hashValue(toScenarioDocument(scenario)))

function nameStepOfRun(run: LoadedRun): string {
  const branch = run.branch === 0 ? 'main' : hashScenario(scenarioOfCurrentBranch(run))
  const isSummary = mainView.getState().pane === 'Summary'
  return `${branch}/${isSummary ? 'summary' : (usePlayer.getState().targetStep ?? run.cursor)}`
}

const nameRun = ({ source, scenario }: LoadedRun): string => source.builtIn ?? hashScenario(scenario)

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
  combineCleanups(...[mainView, mainSession, usePlayer, useLecture].map((store) => store.subscribe(onChange)))
