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

/** Why the output is wrong if the user disables or replaces a line of the pseudocode. */
const MUTATION_EFFECTS: Readonly<Record<string, string>> = {
  'schedule.barrier': 'without the barrier, a reducer starts to reduce before it has the output of every map task',
  'map.finish': 'a map task stops at the end of its split, in the middle of a line',
  'map.combine': 'the combiner averages the values of a key, so the reducers no longer add up the original values',
  'reduce.sort': 'without sorting, the values of a key are not grouped, so the key is reduced several times',
}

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
      mechanism: ['the job has no reducers and needs no shuffle'],
    }
  if (pairs === 0)
    return {
      outcome: 'The output is empty',
      mechanism: [`map emitted no pairs for the ${count(lines, 'line')} of its input`],
    }
  if (jobs.length > 1)
    return {
      outcome: `The chain of ${jobs.length} jobs ends with ${count(rows, 'pair')}${formatExampleOfOutput(first)}`,
    }
  const outcome = isWordCount
    ? `${subject} counts ${count(pairs, 'word')} and finds ${count(rows, 'different word')}`
    : `${subject} writes ${count(rows, 'output pair')} for the ${count(pairs, 'pair')} that map emitted`
  if (!isWordCount && keys.length === pairs && rows === pairs)
    return { outcome, mechanism: ['no two pairs have the same key'] }
  if (first === undefined || first.values.length === 1) return { outcome: `${outcome}${formatExampleOfOutput(first)}` }
  const [key, values, { task }] = [formatReducedKey(first), formatReducedValues(first), first.reducer]
  const subjects = subjectsOfReducedKey(first)
  if (prerecordedJobOf(run.scenario.config) !== undefined)
    return {
      outcome: `${outcome}. Reducer ${task} reads the ${count(first.values.length, 'pair')} of ${key} one after another`,
      mechanism: ['the shuffle sorts the pairs by key'],
      subjects,
    }
  return {
    outcome: `${outcome}. ${isSum ? `The total of ${key} is ${first.total}` : `Reduce gets ${values} for ${key}`}`,
    mechanism: [`the shuffle brings ${isSum ? `its values ${values}` : 'all values of this key'} to reducer ${task}`],
    subjects,
  }
}

/** The sequential run uses the same functions, so it cannot show that they join strings by mistake. */
export function describeNumericText(run: FinishedJobRun): JobStatement {
  const example = formatExampleOfOutput(summarizeJobRun(run).keys[0])
  return {
    outcome: `The output${example && `${example},`} may be wrong`,
    mechanism: ['map emits a number as a string, and the operator + joins strings instead of adding them'],
  }
}

export function describeWrongOutput(run: FinishedJobRun): JobStatement {
  const summary = summarizeJobRun(run)
  const [wrong] = findCombinerOutputMismatch(summary)?.wrongPairs ?? []
  if (wrong) {
    const [key, value] = wrong.pair
    return {
      outcome: `The combiner changes the result of ${formatQuotedKey(key)} from ${wrong.expected} to ${value}`,
      mechanism: ['reduce gets partial results instead of the original values'],
      subjects: { keys: [key] },
    }
  }
  const { without = [], instead = {} } = run.scenario
  const mutation = [...without, ...Object.keys(instead)].map((line) => MUTATION_EFFECTS[line]).find(Boolean)
  return { outcome: 'The output differs from a sequential run', mechanism: mutation ? [mutation] : undefined }
}
