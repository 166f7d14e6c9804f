import { isBuildScenarioName } from '../../narration/story/finishedRun.ts'
import { isEmbedded } from '../embedded.ts'
import { useCurrentLectureStopStore } from '../presentedStop.ts'
import { builtInScenarioNameOf, type SessionSnapshot } from './openRun.ts'

/** Whether the user is building the run in "Build your own". In a lecture or an embed, the same run is a lesson. */
export const isOwnSystem = (opened: SessionSnapshot | undefined): boolean =>
  opened !== undefined &&
  isBuildScenarioName(builtInScenarioNameOf(opened)) &&
  opened.scenario.goal === undefined &&
  !isEmbedded &&
  useCurrentLectureStopStore.getState().topic === undefined
