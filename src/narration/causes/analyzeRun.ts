import type { AnyProtocol } from '../story/labStory.ts'
import type { TestedRun } from './experiment.ts'
import { findNextChanges, type RunAnalysis, reportOutcome } from './runAnalysis.ts'
import { testCausesOfRun } from './runExperiments.ts'

/** Yields undefined wherever it can pause, then the analysis with its causes, and then with the next changes too. */
export function* analyzeRun(
  protocol: AnyProtocol,
  untested: TestedRun,
  askedMeasure: string | undefined,
): Generator<RunAnalysis | void> {
  const tested = yield* testCausesOfRun(protocol, untested)
  const analysis = { ...reportOutcome(protocol, tested ?? untested, askedMeasure), isTooLarge: tested === undefined }
  yield analysis
  yield { ...analysis, next: findNextChanges(protocol, untested.run) }
}
