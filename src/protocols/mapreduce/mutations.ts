import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'

/** The lines of the MapReduce and HDFS pseudocode that the user can disable or replace. */
export const mapReduceMutations: readonly CodeMutation[] = [
  // Without the barrier, a reducer uses only the outputs that exist so far, and finishes before the other map tasks.
  { line: 'schedule.barrier', instead: { early: 'if any map task is done (no barrier)' } },
  { line: 'map.finish', canDisable: true },
  // A combiner is a partial reduce. An average of averages is neither the overall average nor the sum.
  { line: 'map.combine', instead: { average: 'average the values of each key' } },
  { line: 'reduce.sort', canDisable: true },
  { line: 'tick.rerun', canDisable: true },
  { line: 'store.forward', canDisable: true },
]
