import type { Recording } from '../../engine/record/recording.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { TestedRun } from '../../narration/causes/experiment.ts'
import { withoutExperiments } from '../../narration/causes/measureOutcome.ts'
import type { OutcomeTableContent } from '../../narration/causes/outcomeTable.ts'
import { type OutcomeReport, type RunAnalysis, reportOutcome } from '../../narration/causes/runAnalysis.ts'
import { formatConclusionOpening } from '../../narration/story/conclusionOpening.ts'
import type { FinishedRun } from '../../narration/story/labStory.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { askedMeasureOf } from './askedQuestion.ts'
import { finishedRunOf } from './finishedRunOf.ts'
import type { LoadedRun } from './openRun.ts'

/** A conclusion starts with the answer to the user's question, so each question has its own entry. */
type ByAskedMeasure<Value> = Map<string | undefined, Value>

const analyses = new WeakMap<Recording, ByAskedMeasure<RunAnalysis>>()

export function storeAnalysis(recording: Recording, askedMeasure: string | undefined, analysis: RunAnalysis): void {
  const known = getOrCompute(analyses, recording, (): ByAskedMeasure<RunAnalysis> => new Map())
  // The page compares sentences by identity, so a later version keeps those of the first.
  known.set(askedMeasure, { ...analysis, ...known.get(askedMeasure) })
}

/** Returns undefined until the experiments of `analyzeMainRun` have ended. */
export const analysisOf = (opened: LoadedRun): RunAnalysis | undefined =>
  analyses.get(opened.recording)?.get(askedMeasureOf(opened))

const untestedRuns = new WeakMap<FinishedRun, TestedRun>()

export function untestedRunOf(opened: LoadedRun): TestedRun {
  const run = finishedRunOf(opened)
  return getOrCompute(untestedRuns, run, () => withoutExperiments(opened.protocol, run))
}

const untestedReports = new WeakMap<TestedRun, ByAskedMeasure<OutcomeReport>>()

/** Returns the outcome of the open run, with its causes once they are known. */
export function outcomeReportOf(opened: LoadedRun): OutcomeReport {
  const analysis = analysisOf(opened)
  if (analysis) return analysis
  const [untested, measure] = [untestedRunOf(opened), askedMeasureOf(opened)]
  const known = getOrCompute(untestedReports, untested, (): ByAskedMeasure<OutcomeReport> => new Map())
  return getOrCompute(known, measure, () => reportOutcome(opened.protocol, untested, measure))
}

export const conclusionOf = (opened: LoadedRun): OutcomeReport['conclusion'] => outcomeReportOf(opened).conclusion

export const outcomeTableOf = (opened: LoadedRun): OutcomeTableContent => outcomeReportOf(opened).table

const openings = new WeakMap<OutcomeReport, Sentence | undefined>()

/** Returns the text that replaces the conclusion while its causes are tested, unless the conclusion is complete. */
export function openingOfConclusion(opened: LoadedRun): Sentence | undefined {
  const open = () => formatConclusionOpening(opened.protocol, untestedRunOf(opened), askedMeasureOf(opened))
  return analysisOf(opened) ? undefined : getOrCompute(openings, outcomeReportOf(opened), open)
}
