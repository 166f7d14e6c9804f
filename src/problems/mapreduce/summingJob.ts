import { WORD_COUNT_EXERCISE_LIMITS } from '../../page-models/mapreduce/word-count-exercise/wordCountExercise.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../definition.ts'
import { createProblemScenarioHeader } from '../observedRun.ts'
import { formatShufflePair, parseMapTaskOutputs, parseRangeBoundaries, type SummingJob } from './shuffleTask.ts'

const usesRanges = ({ partitioner }: ProblemFieldTexts) => partitioner === 'firstLetter'

export const SUMMING_JOB_FIELDS = {
  maps: { label: 'Map tasks (one per line, as pairs or as text)', width: 340, lines: 3 },
  reducers: { label: 'Reducers', width: 72 },
  partitioner: {
    label: 'Partition by',
    options: { hash: 'Java String hash', text: 'Hadoop Text hash', firstLetter: 'Key ranges' },
  },
  boundaries: {
    label: 'Range boundaries, such as k (empty: equal ranges)',
    width: 320,
    isHidden: (texts: ProblemFieldTexts) => !usesRanges(texts),
  },
}

export function parseSummingJob(fields: ProblemFieldReader): SummingJob {
  const mapOutputs = fields.read('maps', parseMapTaskOutputs)
  const reducers = fields.integer('reducers', 1, WORD_COUNT_EXERCISE_LIMITS.reducers)
  const partitioner = fields.texts.partitioner as SummingJob['partitioner']
  const boundaries = usesRanges(fields.texts)
    ? fields.read('boundaries', (text) => parseRangeBoundaries(text, reducers))
    : []
  return { mapOutputs, reducers, partitioner, ...(boundaries.length > 0 && { boundaries }) }
}

export const formatSummingJob = ({ mapOutputs, reducers, partitioner = 'hash', boundaries = [] }: SummingJob) => ({
  maps: mapOutputs.map((pairs) => pairs.map(formatShufflePair).join(', ')).join('\n'),
  reducers,
  partitioner,
  boundaries: boundaries.join(', '),
})

/** The built-in job has only equal ranges, so other ranges need a job with its own partition function. */
const createRangeJob = (boundaries: readonly string[]) => ({
  map: '(key, value) => [[key, value]]',
  reduce: '(key, values) => values.reduce((sum, value) => sum + value, 0)',
  partition: `(key) => ${JSON.stringify(boundaries)}.filter((boundary) => String(key).toLowerCase() >= boundary).length`,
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
