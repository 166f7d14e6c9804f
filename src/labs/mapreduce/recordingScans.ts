import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import { cacheByIdentity } from '../../protocols/collections.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'

/** In a large cluster, many heartbeats can lie between two relevant steps, so a backward search goes this far. */
const MAX_LOOKBACK_STEPS = 500

/** Calls `read` on the frame's step and then on earlier steps, and returns the first result that is not undefined. */
export function findInRecentSteps<T>(
  { recording, cursor }: Frame<MapReduceState>,
  read: (step: Step<MapReduceState>) => T | undefined,
): T | undefined {
  for (let index = cursor; index > 0 && index > cursor - MAX_LOOKBACK_STEPS; index--) {
    const found = read(recording.step(index) as Step<MapReduceState>)
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Returns a function that collects data from at least the first `length` steps of a recording. The function remembers
 * its progress for each recording, so it visits each step only once, even while the recording grows.
 */
export function createRecordingScanner<State, Collected>(
  createEmpty: () => Collected,
  visit: (step: Step<State>, collected: Collected, recording: Recording<State>) => void,
): (recording: Recording<State>, length: number) => Collected {
  const scanOf = cacheByIdentity(() => ({ visited: 0, collected: createEmpty() }))
  return (recording, length) => {
    const scan = scanOf(recording)
    while (scan.visited < length) visit(recording.steps[scan.visited++] as Step<State>, scan.collected, recording)
    return scan.collected
  }
}
