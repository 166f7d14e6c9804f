import { groups, sum } from 'd3-array'
import { simulate } from '../../../engine/run/simulation.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../narration/registry.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { type SparkConfig, sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { loadBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import type { BytesReadBenchmarkName } from './comparedRuns.ts'

interface MeasuredRun {
  readonly label: string
  /** The Spark program of the run. Undefined for the MapReduce run. */
  readonly program?: string
  readonly inputBytes: number
  readonly shuffleBytes: number
}

export interface BytesReadBenchmarkResult {
  readonly title: string
  readonly runs: readonly MeasuredRun[]
  readonly conclusion: string
}

interface ChainedJobResult {
  readonly hdfs_read_bytes: number
  readonly counters: { readonly REDUCE_SHUFFLE_BYTES: number }
}

async function loadLesson<Config = SparkConfig>(name: string) {
  const loaded = await loadBuiltInScenario(name)
  if (!loaded.ok) throw new Error(loaded.lines.join(' '))
  return loaded.scenario as Scenario<Config>
}

const runScenario = (scenario: Scenario) => simulate(getLoadedProtocol(scenario.lab), scenario, { violations: false })

async function measureSparkLesson(label: string, name: string): Promise<MeasuredRun> {
  const lesson = await loadLesson(name)
  const { bytes_read, bytes_shuffled } = runScenario(lesson)
  const { program } = lesson.config
  return { label, program, inputBytes: bytes_read as number, shuffleBytes: bytes_shuffled as number }
}

/**
 * Adapts the MapReduce lab's PageRank scenario, so that it uses the same graph and the same number of iterations as a
 * Spark lesson.
 */
export function toMapReducePageRank(
  chain: Scenario<{ readonly job: object }>,
  { input, program, executors }: SparkConfig,
): Scenario {
  const lines = input && 'files' in input ? input.files.flatMap(({ text }) => text.trim().split('\n')) : []
  const links = lines.map((line) => line.split(' ').map(Number))
  const text = groups(links, ([from]) => from)
    .map(([page, outgoing]) => `${page}\t[1,[${outgoing.map(([, to]) => to).join(',')}]]\n`)
    .join('')
  const { config } = chain
  const repeat = Number(/i < (\d+)/.exec(program)?.[1])
  // Each block of a shuffle file has a fixed overhead, so a fair comparison needs as many reducers as Spark has
  // partitions.
  const reducers = sparkExecutorNames({ executors }).length
  return { ...chain, config: { ...config, input: { text }, reducers, job: { ...config.job, repeat } } }
}

async function comparePageRank(): Promise<BytesReadBenchmarkResult> {
  const [chain, lesson, uncached, cached] = await Promise.all([
    loadLesson<{ readonly job: object }>('mapreduce-pagerank'),
    loadLesson('spark-pagerank'),
    measureSparkLesson('Spark without cache()', 'spark-pagerank-no-cache'),
    measureSparkLesson('Spark with cache()', 'spark-pagerank'),
  ])
  const jobs = runScenario(toMapReducePageRank(chain, lesson.config)).jobs as ChainedJobResult[]
  const mapReduce = {
    label: 'MapReduce',
    inputBytes: sumOfField(jobs, 'hdfs_read_bytes'),
    shuffleBytes: sum(jobs, (job) => job.counters.REDUCE_SHUFFLE_BYTES),
  }
  return {
    title: `Bytes read in ${jobs.length} iterations`,
    runs: [mapReduce, uncached, cached],
    conclusion: `MapReduce reads input files in every iteration, Spark only in the first. With cache(), Spark reads ${uncached.shuffleBytes - cached.shuffleBytes} fewer bytes from shuffle files.`,
  }
}

async function compareWordCounts(): Promise<BytesReadBenchmarkResult> {
  const [grouped, reduced] = await Promise.all([
    measureSparkLesson('groupByKey', 'spark-group-by-key'),
    measureSparkLesson('reduceByKey', 'spark-reduce-by-key'),
  ])
  return {
    title: 'Bytes read to count the words',
    runs: [grouped, reduced],
    conclusion: `reduceByKey adds up each partition’s pairs first, so it shuffles ${grouped.shuffleBytes - reduced.shuffleBytes} fewer bytes.`,
  }
}

/** Simulates the compared runs, without faults. */
export const runBytesReadBenchmark = (kind: BytesReadBenchmarkName): Promise<BytesReadBenchmarkResult> =>
  kind === 'pageRank' ? comparePageRank() : compareWordCounts()
