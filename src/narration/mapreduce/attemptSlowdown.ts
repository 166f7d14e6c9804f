import { findOperationById } from '../../engine/kernel/world.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { MapReduceTimer } from '../../protocols/mapreduce/messages.ts'
import type { MapReduceState, MapReduceTaskId, TrackedTaskAttempt } from '../../protocols/mapreduce/state.ts'

/** Returns the slowdown of an attempt on a slow worker. Work that started before the worker slowed down is unaffected. */
export function slowdownOfAttempt(
  frame: Frame<MapReduceState>,
  task: MapReduceTaskId,
  { worker, attempt, operation }: TrackedTaskAttempt,
): number {
  const slowdownOf = (state: MapReduceState | undefined) => (state?.role === 'worker' ? state.slow : 1)
  const { recording, cursor } = frame
  const current = slowdownOf(frame.state(worker))
  // The search below is too slow for every task of a large job.
  if (current === 1) return 1
  const work = recording.timers.findLast(
    ({ node, timer, setStep }) =>
      node === worker &&
      setStep <= cursor &&
      fieldsOf<MapReduceTimer>(timer).kind === 'worked' &&
      fieldsOf<MapReduceTimer>(timer).attempt === `${task}.${attempt}`,
  )
  const start = work && recording.step(work.setStep)
  // The jobs of a chain use the same attempt IDs.
  const isOwn = start && start.time_us >= (findOperationById(frame.operations, operation)?.invoked_us ?? 0)
  return isOwn ? slowdownOf(start.after) : current
}
