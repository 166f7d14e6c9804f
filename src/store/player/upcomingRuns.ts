import { distinctItems } from '../../engine/text/collections.ts'
import { runAtStep } from '../session/openRun.ts'
import type { ShownRun } from './shownRun.tsx'
import { findAdjacentKeyStep, findPreviousStop, planMovesToKeyStep } from './stepPlan.ts'
import { getNextStepForPlayback, type SteppingMode } from './stops.ts'

/** Lists the states that the page shows after a press of → or ←, the most urgent first. */
export function listUpcomingRuns({ session, target: rest }: ShownRun, mode: SteppingMode): ShownRun[] {
  const { opened } = session
  if (opened === undefined) return []
  const at = (cursor: number, target = rest) => ({ session: { ...session, opened: runAtStep(opened, cursor) }, target })
  const keyStep = findAdjacentKeyStep(opened, 1, mode)
  const moves = keyStep === undefined ? [] : planMovesToKeyStep(opened, keyStep, mode)
  const target = { targetStep: keyStep, targetKeyStep: keyStep }
  const stops = [keyStep ?? getNextStepForPlayback(opened), findPreviousStop(opened, mode)]
  return [
    ...distinctItems(moves.map(({ cursor }) => cursor)).map((cursor) => at(cursor, target)),
    ...stops.filter((cursor) => cursor !== opened.cursor).map((cursor) => at(cursor)),
  ]
}
