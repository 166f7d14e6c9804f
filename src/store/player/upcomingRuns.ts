import { distinctItems } from '../../engine/text/collections.ts'
import { type LoadedRun, runAtStep } from '../session/openRun.ts'
import type { AnimationTarget } from './player.ts'
import { findAdjacentKeyStep, findPreviousStop, planMovesToKeyStep } from './stepPlan.ts'
import { getNextStepForPlayback, type SteppingMode } from './stops.ts'

/** The run at a step that the page may show next, with the animation that leads through that step. */
export interface UpcomingRun extends AnimationTarget {
  readonly opened: LoadedRun
}

/** Lists the states that the page shows after a press of → or ←, the most urgent first. */
export function listUpcomingRuns(opened: LoadedRun, mode: SteppingMode): UpcomingRun[] {
  const at = (cursor: number, target?: number): UpcomingRun => ({
    opened: runAtStep(opened, cursor),
    targetStep: target,
    targetKeyStep: target,
  })
  const keyStep = findAdjacentKeyStep(opened, 1, mode)
  const moves = keyStep === undefined ? [] : planMovesToKeyStep(opened, keyStep, mode)
  const stops = [keyStep ?? getNextStepForPlayback(opened), findPreviousStop(opened, mode)]
  return [
    ...distinctItems(moves.map(({ cursor }) => cursor)).map((cursor) => at(cursor, keyStep)),
    ...stops.filter((cursor) => cursor !== opened.cursor).map((cursor) => at(cursor)),
  ]
}
