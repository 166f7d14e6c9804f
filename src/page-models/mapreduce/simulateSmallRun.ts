import { ScenarioRun } from '../../engine/run/run.ts'
import { createMapReduceJobScenario } from '../../experiments/mapreduce/runJob.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'

/** Simulates a small scenario without pausing, and returns the final cluster and the user's operations. */
export function simulateSmallHadoopRun(config: object, actions: readonly object[]) {
  const run = new ScenarioRun(narratedMapReduceProtocol, createMapReduceJobScenario('Page', 1, config, actions))
  run.toEnd(Number.POSITIVE_INFINITY)
  return { cluster: mapReduceClusterOf(run.kernel), operations: run.kernel.operations }
}
