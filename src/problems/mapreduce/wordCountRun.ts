import { ScenarioRun } from '../../engine/run/run.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { readProblemScenario } from '../observedRun.ts'
import { observeReducers } from './observedReducers.ts'
import type { JobSystem } from './shuffleTask.ts'
import { createWordCountScenario } from './summingJob.ts'

export type WordCountAnswer = ReturnType<typeof simulateWordCount>

/** Returns the pairs after each phase. It reads only the end of the run, because it runs while a student types. */
export function simulateWordCount(job: JobSystem) {
  const scenario = createWordCountScenario(job, job.text ? 'Your word count' : 'Your job')
  const run = new ScenarioRun(narratedMapReduceProtocol, readProblemScenario(narratedMapReduceProtocol, scenario))
  run.toEnd(Number.POSITIVE_INFINITY)
  const reduces = observeReducers(mapReduceClusterOf(run.kernel))
  const maps = job.mapOutputs.map((emitted, task) => ({
    split: job.text?.splits[task],
    emitted,
    partitions: reduces.map(({ pairsFromMapTask }) => pairsFromMapTask(task)),
  }))
  const totals = {
    emitted: job.mapOutputs.flat().length,
    shuffled: reduces.flatMap(({ fetched }) => fetched.flat()).length,
    output: reduces.flatMap(({ output }) => output).length,
  }
  return { job, scenario, maps, reduces, totals }
}
