import type { Bend } from '../../engine/scenario/bends.ts'

/** Lines of MapReduce and HDFS that can be left out or have another form. */
export const bends: readonly Bend[] = [
  // A reduce takes what there is, and is done before the other maps are.
  { line: 'schedule.barrier', instead: { early: 'if any map task is done (no barrier)' } },
  { line: 'map.finish', canGo: true },
  // To combine is to reduce before: an average of averages is no average, and no sum.
  { line: 'map.combine', instead: { average: 'average the values of each key' } },
  { line: 'reduce.sort', canGo: true },
  { line: 'tick.rerun', canGo: true },
  { line: 'store.forward', canGo: true },
]
