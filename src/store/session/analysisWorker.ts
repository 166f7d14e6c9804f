import { Recorder } from '../../engine/record/recorder.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { analyzeRun } from '../../narration/causes/analyzeRun.ts'
import { withoutExperiments } from '../../narration/causes/measureOutcome.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { createFinishedRun } from '../../narration/story/finishedRun.ts'

/** A recording cannot be sent, but the same scenario gives the same run. */
export interface AnalysisRequest {
  readonly scenario: Scenario
  readonly builtIn: Scenario | undefined
  /** The number of steps that the page has recorded. */
  readonly length: number
  readonly askedMeasure: string | undefined
}

async function analyze({ scenario, builtIn, length, askedMeasure }: AnalysisRequest): Promise<void> {
  for (const each of builtIn ? [scenario, builtIn] : [scenario])
    await loadScenarioDependencies(each, { now: () => performance.now() })
  const protocol = getLoadedProtocol(scenario.lab)
  // Only the page has the results of slow functions that the user wrote, so it must do the analysis itself.
  if (protocol.format.userCode?.isReady(scenario) === false) throw new Error('The user’s code is too slow to run again')
  const recorder = new Recorder(protocol, scenario)
  // The user's code can reach its time limit in only one of the two runs.
  if (!recorder.advance(length + 1) || recorder.recording.length !== length) throw new Error('The runs differ')
  const untested = withoutExperiments(protocol, createFinishedRun(protocol, scenario, recorder.recording, builtIn))
  for (const analysis of analyzeRun(protocol, untested, askedMeasure)) if (analysis) self.postMessage(analysis)
}

self.addEventListener('message', ({ data }) => void analyze(data).catch(reportError))
