// Describes the output of a finished job, and how the job computed it.
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { formatQuotedKey } from '../../../protocols/mapreduce/text/phrases.ts'
import { findCombinerOutputMismatch } from '../../../protocols/mapreduce/user-functions/combinerMismatch.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import {
  type FinishedJobRun,
  formatReducedKey,
  formatReducedValues,
  formatValueInSentence,
  partsOfReducer,
  type ReducedKey,
  summarizeJobRun,
} from './jobSummary.ts'

export type JobStatement = Omit<ValueExplanation, 'kind'>

const MAX_EXAMPLE_LENGTH = 40

/** Returns ", such as …" with the first pair that the key's reducer wrote, or nothing if that pair is too long. */
export function formatExampleOfOutput(key: ReducedKey | undefined): string {
  const [pair] = parsePairs(key?.reducer.output ?? '')
  const example = pair && `(${formatQuotedKey(keyAsText(pair[0]))}, ${formatValueInSentence(pair[1])})`
  return example && example.length < MAX_EXAMPLE_LENGTH ? `, such as ${example}` : ''
}

/** The key that a sentence explains must not be among the figure's hidden rows. */
export const subjectsOfReducedKey = ({ key, reducer }: ReducedKey): JobStatement['subjects'] => ({
  keys: [keyAsText(key)],
  parts: partsOfReducer(reducer.task),
})

export function describeJobResult(run: FinishedJobRun, subject = 'The job'): JobStatement {
  const { jobs, job, keys, counters, isSum, isWordCount } = summarizeJobRun(run)
  const { MAP_INPUT_RECORDS: lines = 0, MAP_OUTPUT_RECORDS: pairs = 0, REDUCE_OUTPUT_RECORDS: rows = 0 } = counters
  const [first] = keys
  if (job?.reduces.length === 0)
    return {
      outcome: `The map tasks write ${count(pairs, 'line')} straight to HDFS`,
      detail: ['the job has no reducers and needs no shuffle'],
    }
  if (pairs === 0)
    return {
      outcome: 'The output is empty',
      detail: [`map emitted no pairs for the ${count(lines, 'line')} of its input`],
    }
  if (jobs.length > 1)
    return {
      outcome: `The chain of ${jobs.length} jobs ends with ${count(rows, 'pair')}${formatExampleOfOutput(first)}`,
    }
  const outcome = isWordCount
    ? `${subject} counts ${count(pairs, 'word')} and finds ${count(rows, 'different word')}`
    : `${subject} writes ${count(rows, 'output pair')} for the ${count(pairs, 'pair')} that map emitted`
  if (!isWordCount && keys.length === pairs && rows === pairs)
    return { outcome, detail: ['no two pairs have the same key'] }
  if (first === undefined || first.values.length === 1) return { outcome: `${outcome}${formatExampleOfOutput(first)}` }
  const [key, values, { task }] = [formatReducedKey(first), formatReducedValues(first), first.reducer]
  const subjects = subjectsOfReducedKey(first)
  if (prerecordedJobOf(run.scenario.config) !== undefined)
    return {
      outcome: `${outcome}. Reducer ${task} reads the ${count(first.values.length, 'pair')} of ${key} one after another`,
      subjects,
    }
  return {
    outcome: `${outcome}. ${isSum ? `The total of ${key} is ${first.total}` : `Reduce gets ${values} for ${key}`}`,
    detail: [`the shuffle brings ${isSum ? `its values ${values}` : 'all values of this key'} to reducer ${task}`],
    subjects,
  }
}

/** The sequential run uses the same functions, so it cannot show that they join strings by mistake. */
export function describeNumericText(run: FinishedJobRun): JobStatement {
  const example = formatExampleOfOutput(summarizeJobRun(run).keys[0])
  return {
    outcome: `The output${example && `${example},`} may be wrong: map emits a number as a string, and the operator + joins strings instead of adding them`,
  }
}

export function describeWrongOutput(run: FinishedJobRun): JobStatement {
  const summary = summarizeJobRun(run)
  const [wrong] = findCombinerOutputMismatch(summary)?.wrongPairs ?? []
  if (wrong) {
    const [key, value] = wrong.pair
    return {
      outcome: `The combiner changes the result of ${formatQuotedKey(key)} from ${wrong.expected} to ${value}`,
      detail: ['reduce got partial results instead of the original values'],
      subjects: { keys: [key] },
    }
  }
  return { outcome: 'The output differs from a sequential run' }
}
