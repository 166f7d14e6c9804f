import { least } from 'd3-array'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { PracticeProblem } from '../../problems/problem.ts'

/** Describes a problem by its case, such as "with a combiner", by each given value and by each right answer. */
function listFeatures({ headline, given, parts }: PracticeProblem): string[] {
  const wording = headline.replace(/\d+|\b\w\b/g, '')
  const values = [...Object.entries(fieldsOf(given)), ...parts.map(({ expected }, i) => [i, expected]), parts.length]
  // Another case teaches more than another number, so the wording counts three times.
  return [wording, wording, wording, ...values.map((value) => JSON.stringify(value))]
}

export function findLeastSimilarProblem(previous: PracticeProblem, candidates: readonly PracticeProblem[]) {
  const seen = new Set(listFeatures(previous))
  return least(candidates, (candidate) => listFeatures(candidate).filter((feature) => seen.has(feature)).length)
}
