import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { type MapReduceConfig, workerConfigsOf } from './config.ts'
import { jobInputFiles } from './data/inputFiles.ts'
import { countInputSplits } from './data/inputSplits.ts'

const PARTITIONERS = {
  hash: 'partitioning by String hash',
  text: 'partitioning by Hadoop Text hash',
  firstLetter: 'partitioning by first letter',
} as const

/** Returns a short description of each job parameter that a user can set. */
export function describeMapReduceParameters({ config, files }: Scenario): Record<string, string> {
  const job = config as MapReduceConfig
  const bytes = job.split_bytes ?? job.block_bytes
  const mappers = jobInputFiles(job, files).reduce((sum, { data }) => sum + countInputSplits(data.length, bytes), 0)
  return {
    functions: job.job === 'wordcount' ? 'built-in functions' : 'custom functions',
    words: job.words === 'plain' ? 'case and punctuation ignored' : 'case and punctuation kept',
    mappers: formatCount(mappers, 'mapper'),
    reducers: formatCount(job.reducers, 'reducer'),
    workers: formatCount(workerConfigsOf(job).length, 'worker'),
    racks: formatCount(new Set(workerConfigsOf(job).map(({ rack }) => rack)).size, 'rack'),
    combiner: job.combiner ? 'a combiner' : 'no combiner',
    partitioner: PARTITIONERS[job.partitioner],
    speculative: job.speculative ? 'backup tasks' : 'no backup tasks',
    slowstart: `reducers starting after ${Math.round(job.slowstart * 100)}% of the map tasks`,
    replication: `${formatCount(job.replication, 'replica')} per block`,
    heartbeat: `a heartbeat every ${job.heartbeat_s} s`,
  }
}
