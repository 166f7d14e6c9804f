import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCountWithSeparators as count, formatWithSeparators } from '../../../engine/text/plural.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { formatEmittedPairs } from '../../../protocols/mapreduce/text/phrases.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { findJobEnd, formatJobDelay } from '../../story/jobFaults.ts'
import { countLocalReads } from '../placement/taskPlacements.ts'
import {
  type FinishedJobRun,
  formatReducedKey,
  formatReducedValues,
  type ReducedKey,
  summarizeJobRun,
} from './jobSummary.ts'

const MAX_EXAMPLE_LENGTH = 40
const MAX_COMPARED_KEYS = 100

/** Returns ", such as …" with the first pair that the key's reducer wrote, or nothing if that pair is too long. */
export function formatExampleOfOutput(key: ReducedKey | undefined): string {
  const example = formatEmittedPairs(parsePairs(key?.reducer.output ?? '').slice(0, 1))
  return example && example.length < MAX_EXAMPLE_LENGTH ? `, such as ${example}` : ''
}

/** Describes the output of a finished job, and how the job computed it. */
export function describeJobResult(run: FinishedJobRun): Sentence {
  const { jobs, job, keys, counters, isSum, isWordCount } = summarizeJobRun(run)
  const { MAP_INPUT_RECORDS: lines = 0, MAP_OUTPUT_RECORDS: pairs = 0, REDUCE_OUTPUT_RECORDS: rows = 0 } = counters
  const [first] = keys
  if (job?.reduces.length === 0)
    return say`${changedValueInSentence(`The job writes ${count(pairs, 'line')}`)}. It has no reducers, so each map task writes its output straight to HDFS, without a shuffle.`
  if (pairs === 0)
    return say`${changedValueInSentence('The output is empty')}, because map emitted no pairs for the ${count(lines, 'line')} of its input.`
  if (jobs.length > 1) {
    return say`${changedValueInSentence(`The chain of ${jobs.length} jobs ends with ${count(rows, 'pair')}`)}${formatExampleOfOutput(first)}. Each job had to write its output to HDFS, because the next job can read only files.`
  }
  const outcome = isWordCount
    ? `The job counts ${count(pairs, 'word')} and finds ${count(rows, 'different word')}`
    : `The job reduces ${count(pairs, 'pair')} from map to ${count(rows, 'output pair')}`
  if (first === undefined)
    return say`${changedValueInSentence(outcome)}, because the shuffle groups all values of a key at one reducer.`
  const [key, values, { task }] = [formatReducedKey(first), formatReducedValues(first), first.reducer]
  if (isWordCount && pairs === rows)
    return say`${changedValueInSentence(outcome)}. Every count is 1, because reduce adds up only words that map emits in the same spelling${run.scenario.config.words === 'plain' ? '' : ', including case and punctuation'}.`
  if (first.values.length === 1)
    return say`${changedValueInSentence(outcome)}${isWordCount && run.scenario.config.words !== 'plain' ? ', with case and punctuation kept' : ''}. ${job?.maps.length === 1 ? 'The input fits into one map task' : 'No key comes from two map tasks'}, so reducer ${task} gets only ${values} for ${key}.`
  if (prerecordedJobOf(run.scenario.config) !== undefined)
    return say`${changedValueInSentence(outcome)}. The shuffle sorts the pairs by key, so reducer ${task} reads the ${count(first.values.length, 'pair')} with the key ${key} one after another.`
  const isMostFrequent = isWordCount && keys.every((other) => other === first || other.total < first.total)
  return isSum
    ? say`${changedValueInSentence(outcome)}. ${isMostFrequent ? `The most frequent word, ${key},` : `The ${isWordCount ? 'word' : 'key'} ${key}`} gets the total ${first.total}, because the shuffle brings its values ${values} to reducer ${task}, which adds them up.`
    : say`${changedValueInSentence(outcome)}. The shuffle brings all values of a key to one reducer, so reducer ${task} gets ${values} for ${key} in one call of reduce.`
}

/** The effect of each parameter that cannot change the output. */
const PARAMETER_EFFECTS: Readonly<Record<string, string>> = {
  speculative: 'A job is only as fast as its slowest task, and only a backup task can overtake a straggler',
  slowstart: 'An early start lets the shuffle overlap the map phase, but reduce must always wait for the last map task',
  mappers: 'Each input split gets its own map task, and each line is read only by the task in whose split it starts',
  workers:
    'A task waits until a worker has a free slot, so the number of workers decides how many tasks run in parallel',
  slots: 'A task waits until a worker has a free slot, so the slots decide how many tasks run in parallel',
  partitioner: 'The partitioner decides only which reducer gets a key, and all values of a key still meet there',
  replication: 'Each replica adds a hop to every HDFS write, and gives the master another worker with local input',
  racks: 'Racks affect only where replicas and tasks are placed',
  heartbeat: 'The heartbeat interval affects only how soon the master notices a failed or slow worker',
  delay: 'Every request and reply waits for the network, but the result does not depend on timing',
}

/** Returns a clause such as "4 of 4 map tasks read locally, instead of 3", if the same map tasks differ in this. */
export function compareLocalReads(run: FinishedJobRun, original: FinishedJobRun): string | undefined {
  const [now, before] = [run, original].map((one) => summarizeJobRun(one).job).map((job) => job && countLocalReads(job))
  return now && before && now.placed === before.placed && now.local !== before.local
    ? `${now.local} of ${count(now.placed, 'map task')} read locally, instead of ${before.local}`
    : undefined
}

/** Compares a finished job with the same job on the same input, which has run without one of the user's settings. */
export function describeEffectOfJobSetting(run: FinishedJobRun, original: FinishedJobRun): Sentence | undefined {
  const { scenario } = run
  const [now, before] = [run, original].map(
    ({ scenario: at }): Record<string, string> => ({
      ...mapReduceProtocol.display?.parameters?.(at),
      delay: `a network delay of ${typeof at.network.latency_ms === 'number' ? `${at.network.latency_ms} ms` : 'random length'}`,
    }),
  )
  const changed = Object.keys(now ?? {}).filter((name) => now?.[name] !== before?.[name])
  const [summary, old] = [summarizeJobRun(run), summarizeJobRun(original)]
  if (changed.includes('combiner')) {
    const { combiner } = scenario.config
    const [pairs = 0, oldPairs = 0] = [summary, old].map(({ counters }) => counters.REDUCE_INPUT_RECORDS)
    const received =
      pairs === oldPairs
        ? 'as many pairs as before'
        : `${count(pairs, 'pair')} instead of ${formatWithSeparators(oldPairs)}`
    const outcome = changedValueInSentence(`The output is correct, and the reducers receive ${received}`)
    if (pairs === oldPairs)
      return say`${outcome}. A combiner saves traffic only if it can merge pairs with the same key within one map task.`
    const [bytes = 0, oldBytes = 0] = [summary, old].map(({ counters }) => counters.SHUFFLED_BYTES)
    if ((pairs - oldPairs) * (bytes - oldBytes) < 0)
      return say`${outcome}. Yet the shuffle has ${bytes < oldBytes ? 'fewer' : 'more'} bytes, because this combiner makes the values larger, and this input has too few pairs to merge.`
    const [lists = ''] = summary.keys.slice(0, MAX_COMPARED_KEYS).flatMap((key) => {
      const [list, oldList] = [key, old.keys.find((other) => other.key === key.key) ?? key].map(formatReducedValues)
      return list === oldList ? [] : `, so ${formatReducedKey(key)} gets ${list} instead of ${oldList}`
    })
    return say`${outcome}. ${combiner ? 'The combiner merges the pairs of a key within each map task' : 'Without the combiner, each pair is sent separately'}${lists}.`
  }
  const locality = compareLocalReads(run, original)
  if (locality && (changed.includes('slots') || scenario.config.replication > original.scenario.config.replication)) {
    const [name, reason] = changed.includes('slots')
      ? ['slots', 'A task can read locally only if a worker with its split has a free slot']
      : ['replication', 'Each replica gives the master another local choice, but makes every write to HDFS slower']
    return say`With ${now?.[name] ?? ''}, ${changedValueInSentence(locality)}. ${reason}.`
  }
  const { replication } = scenario.config
  if (replication < original.scenario.config.replication)
    return say`With ${count(replication, 'replica')} of each block, ${wrongValueInSentence(`the crash of ${count(replication, 'worker')} can now make the input or the output unreadable`)}. This run gives the correct output only because every block that it needs still has a live replica.`
  if (changed.includes('reducers') && summary.jobs.length === 1)
    return say`With ${count(scenario.config.reducers, 'reducer')}, ${changedValueInSentence(`the job gives the correct output ${formatJobDelay(run, original)}`)}, in ${count(scenario.config.reducers, 'file')}. All values of a key still go to one reducer, and more reducers can fetch and reduce different keys in parallel.`
  const name = Object.keys(PARAMETER_EFFECTS).find((parameter) => changed.includes(parameter))
  if (name === undefined) return undefined
  const isOversized =
    name === 'workers' && Math.min(summary.workers.length, old.workers.length) >= (summary.job?.maps.length ?? 0)
  const delay_us = (findJobEnd(run)?.time_us ?? 0) - (findJobEnd(original)?.time_us ?? 0)
  const isLargerNoFaster = changed.join() === 'workers' && (summary.workers.length - old.workers.length) * delay_us >= 0
  const effect = isOversized
    ? 'Every map task can have its own worker in both runs, so the number of workers hardly matters'
    : isLargerNoFaster
      ? 'The larger cluster is no faster here: more workers help only if the wait for a free slot holds up the job'
      : PARAMETER_EFFECTS[name]
  // A few milliseconds of network delay would read as the effect of the workers.
  const isTiny = delay_us !== 0 && Math.abs(delay_us) < (findJobEnd(run)?.time_us ?? 0) / 100
  const delay = isTiny && (isOversized || isLargerNoFaster) ? 'in about the same time' : formatJobDelay(run, original)
  return say`With ${now?.[name] ?? ''}, ${changedValueInSentence(`the job gives the correct output ${delay}`)}. ${effect ?? ''}.`
}
