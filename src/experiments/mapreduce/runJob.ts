import * as v from 'valibot'
import { ScenarioRun } from '../../engine/run/run.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { mapReduceScenarioFormat } from '../../protocols/mapreduce/format.ts'
import { formatJobFailure } from '../../protocols/mapreduce/text/failures.ts'

const STEPS_PER_YIELD = 2000

/** Returns a validated scenario for a job in a data center network. */
export function createMapReduceJobScenario(
  title: string,
  seed: number,
  config: object,
  actions: readonly object[],
): Scenario {
  const network = { latency_ms: 0.1 }
  const document = { schema: SCENARIO_SCHEMA_VERSION, lab: 'mapreduce', title, seed, network, config, actions }
  return v.parse(mapReduceScenarioFormat.schema, document) as Scenario
}

/** Runs a scenario to its end, and awaits `onProgress` regularly. Throws if the job does not finish. */
export async function runMapReduceJob(
  scenario: Scenario,
  onProgress: (finished: { mapsDone: number; reducesDone: number }) => Promise<void>,
) {
  const run = new ScenarioRun(narratedMapReduceProtocol, scenario)
  const currentJob = () => mapReduceClusterOf(run.kernel).master.job
  while (!run.toEnd(run.kernel.steps + STEPS_PER_YIELD))
    await onProgress(currentJob() ?? { mapsDone: 0, reducesDone: 0 })
  const job = currentJob()
  if (job?.phase !== 'done') throw new Error(job?.why ? formatJobFailure(job.why) : 'The job did not finish')
  return { job, operations: run.kernel.operations }
}
