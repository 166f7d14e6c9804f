// Converts between a job that adds up values and the scenario that runs it.
import { encodeUtf8 } from '../../engine/input/utf8.ts'
import { toCanonicalJson } from '../../engine/text/canonical.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { createProblemScenarioHeader } from '../observedRun.ts'
import { DEFAULT_JOB_CLUSTER, DEFAULT_JOB_INPUT_BYTES, scaleJobCosts } from './defaultCluster.ts'
import { formatShufflePair, type JobSystem, type SummingJob } from './shuffleTask.ts'

/** The built-in job has only equal ranges, so other ranges need a job with its own partition function. */
const createRangeJob = (boundaries: readonly string[]) => ({
  map: '(key, value) => [[key, value]]',
  reduce: '(key, values) => values.reduce((sum, value) => sum + value, 0)',
  partition: `(key) => ${JSON.stringify(boundaries)}.filter((boundary) => String(key).toLowerCase() >= boundary).length`,
})

/** Returns the boundaries of a job from `createRangeJob`, or undefined for any other job. */
export function readRangeBoundaries(job: MapReduceConfig['job']): string[] | undefined {
  const source = typeof job === 'object' && 'partition' in job ? (job.partition ?? '') : ''
  const boundaries = source.match(/(?<=")[a-z\d]+(?=")/g) ?? []
  const isRangeJob = toCanonicalJson(job) === toCanonicalJson(createRangeJob(boundaries))
  return isRangeJob ? boundaries : undefined
}

/** Returns the part of a scenario's `config` that a job decides. With the default block size, each file is one split. */
export function configOfJob({ text, mapOutputs, reducers, combiner, partitioner = 'hash', boundaries }: JobSystem) {
  // Only the built-in job can divide a text into words.
  const read = boundaries ? undefined : text
  const splits = read?.splits ?? mapOutputs.map((pairs) => pairs.map(formatShufflePair).join(''))
  const bytes = encodeUtf8(splits.join('\n')).length
  return {
    input: read
      ? { files: read.splits.map((split, i) => ({ name: `split${i}`, text: split })) }
      : { pairs: mapOutputs.map((pairs) => pairs.map((pair): [string, number] => [...pair])) },
    job: boundaries ? createRangeJob(boundaries) : ('wordcount' as const),
    ...(read && { words: read.words }),
    reducers,
    combiner,
    partitioner,
    costs: scaleJobCosts(DEFAULT_JOB_CLUSTER.costs, Math.max(1, bytes / DEFAULT_JOB_INPUT_BYTES)),
  }
}

/** Returns a scenario that runs the job on the cluster of the word count lesson. */
export const createWordCountScenario = (job: JobSystem, title: string): Record<string, unknown> => ({
  ...createProblemScenarioHeader('mapreduce', title),
  summary: `${job.text ? 'Word count' : 'A job that adds up the values of each key, run'} on the splits that you entered.`,
  config: { ...DEFAULT_JOB_CLUSTER, ...configOfJob(job) },
  actions: [{ do: 'submit', mark: 'Start', mark_id: 'submit' }],
})

/** Returns a scenario in which each map task has a worker of its own. */
export function createSummingJobScenario(
  { boundaries, mapOutputs, reducers, partitioner = 'hash' }: SummingJob,
  combiner: boolean,
  title: string,
): Record<string, unknown> {
  return {
    ...createProblemScenarioHeader('mapreduce', title),
    config: {
      input: { pairs: mapOutputs },
      reducers,
      combiner,
      ...(boundaries ? { job: createRangeJob(boundaries) } : { partitioner }),
      replication: 1,
      workers: mapOutputs.length,
      // The job has so few pairs that, at the default speeds, its tasks would be too short to see on the timeline.
      costs: { read_mb_s: 1, map_mb_s: 0.00001, reduce_mb_s: 0.00001, net_mb_s: 0.001 },
    },
    actions: [{ do: 'submit' }],
  }
}
