import { Recorder } from '../../engine/record/recorder.ts'
import { createMapReduceJobScenario } from '../../experiments/mapreduce/runJob.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'

/** Runs the HDFS simulation to its end, and returns the steps. */
export function recordHdfsRun(config: object, actions: readonly object[]) {
  const recorder = new Recorder(narratedMapReduceProtocol, createMapReduceJobScenario('Page', 1, config, actions))
  recorder.advance(Number.POSITIVE_INFINITY)
  return recorder.recording.steps
}
