import type { RunMeasure } from '../../narration/story/labStory.ts'
import { finishedRunOf } from './finishedRunOf.ts'
import type { LoadedRun } from './openRun.ts'

const MAX_COMPARED_FACTS = 3

export interface ComparedMeasure extends RunMeasure {
  /** The value in the original run, if that run has this measure. */
  readonly original: string | undefined
}

/**
 * Returns the facts to show at the end of a run. Facts that differ from the original run come first. The figure marks
 * only those, and failures.
 */
export function compareWithOriginalRun(opened: LoadedRun): ComparedMeasure[] {
  const { story } = opened.protocol
  if (story === undefined) return []
  const run = finishedRunOf(opened)
  const before = run.original ? story.measure(run.original) : []
  const rows = story.measure(run).map((measure) => ({
    ...measure,
    original: measure.original ?? before.find(({ label }) => label === measure.label)?.value,
  }))
  const isUnchanged = ({ value, original }: ComparedMeasure) => Number(value === original)
  return rows
    .sort((a, b) => isUnchanged(a) - isUnchanged(b))
    .slice(0, MAX_COMPARED_FACTS)
    .map((row) => (isUnchanged(row) && !row.isBad ? { ...row, evidence: [] } : row))
}
