import type { Recording } from '../../engine/record/recording.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import { isMessageArrival } from '../../engine/record/step.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import type { MainMove } from './mainMoves.ts'
import type { ScheduledMove } from './stepAnimation.ts'

const LONG_MOVE_ms = 600
const SHORT_MOVE_ms = 400

/** A message is on screen only before the step that delivers it. */
const shownStepOf = ({ step, phase }: MainMove): number => (phase === 'landing' ? step - 1 : step)

/** Decides which step is on screen during each move from step `from` to step `to`, and which messages travel. */
export function scheduleMoves(
  recording: Recording,
  moves: readonly MainMove[],
  { from, to, maxMove_ms }: { from: number; to: number; maxMove_ms: number },
): ScheduledMove[] {
  let departedUpTo = from
  return moves.map((move, i) => {
    const { phase } = move
    const step = shownStepOf(move)
    const next = moves[i + 1]
    const reachedStep = phase !== 'landing' ? step : next ? shownStepOf(next) : to
    const { inFlight, lostNow } = recording.frame(step)
    const select = (isMoving: (record: MessageRecord) => boolean) =>
      new Set(idsOfItems([...inFlight, ...lostNow].filter(isMoving)))
    const departing = select(({ sentStep }) => sentStep > departedUpTo)
    const arriving = select(
      ({ endStep }) => endStep > step && endStep <= reachedStep && isMessageArrival(recording.step(endStep)),
    )
    if (phase !== 'changing') departedUpTo = step
    const duration_ms = Math.min(maxMove_ms, move.isShort ? SHORT_MOVE_ms : LONG_MOVE_ms)
    return { phase, step, cursor: step, reachedStep, departing, arriving, duration_ms }
  })
}
