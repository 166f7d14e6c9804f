import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { findBytesReadBenchmarkForScenario } from '../../../../src/labs/spark/panes/comparedRuns.ts'
import { runBytesReadBenchmark, toMapReducePageRank } from '../../../../src/labs/spark/panes/measureBytes.ts'
import { loadScenarioDependencies } from '../../../../src/loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { loadBuiltInScenario } from '../../../../src/store/loading/builtInScenarios.ts'
import { publicScenario, publicText } from '../../../support/scenarios.ts'

const run = async (scenario) => simulate(getLoadedProtocol(scenario.lab), await loadScenarioDependencies(scenario))

beforeAll(async () => {
  vi.stubGlobal('document', { baseURI: 'http://localhost/' })
  vi.stubGlobal('fetch', async (address) => new Response(publicText(String(address).replace(/^.*\/(.*)\.json$/, '$1'))))
  await loadBuiltInScenario('spark-pagerank')
})
afterAll(() => vi.unstubAllGlobals())

test('the compared MapReduce chain computes the same ranks as Spark', { tags: ['slow'] }, async () => {
  const lesson = publicScenario('spark-pagerank')
  const { output } = await run(toMapReducePageRank(publicScenario('mapreduce-pagerank'), lesson.config))
  const chainRanks = new Map(output.flatMap(({ pairs }) => pairs).map(([page, value]) => [page, JSON.parse(value)[0]]))
  const [ranks] = (await run(lesson)).results
  expect(chainRanks.size).toBe(ranks.length)
  for (const [page, rank] of ranks) expect(chainRanks.get(page)).toBeCloseTo(rank, 10)
})

test('only MapReduce reads its input in every iteration, and cache() saves shuffle reads', {
  tags: ['slow'],
}, async () => {
  const [mapReduce, uncached, cached] = (await runBytesReadBenchmark('pageRank')).runs
  const inputBytes = publicScenario('spark-pagerank').config.input.files[0].text.length
  expect([uncached.inputBytes, cached.inputBytes]).toEqual([inputBytes, inputBytes])
  expect(mapReduce.inputBytes).toBeGreaterThan(10 * inputBytes)
  expect(cached.shuffleBytes).toBeLessThan(uncached.shuffleBytes)
})

test('reduceByKey shuffles fewer bytes than groupByKey for the same input', { tags: ['slow'] }, async () => {
  const [grouped, reduced] = (await runBytesReadBenchmark('wordCount')).runs
  expect(publicScenario('spark-group-by-key').config.input).toEqual(publicScenario('spark-reduce-by-key').config.input)
  expect(reduced.shuffleBytes).toBeLessThan(grouped.shuffleBytes)
})

test('a comparison applies only to the program and the input of its lesson', () => {
  const lesson = publicScenario('spark-pagerank')
  const kindWith = (changes) =>
    findBytesReadBenchmarkForScenario({ ...lesson, config: { ...lesson.config, ...changes } })
  expect(kindWith({ executors: 5 })).toBe('pageRank')
  expect(kindWith({ program: lesson.config.program.replace('i < 10', 'i < 3') })).toBeUndefined()
  expect(kindWith({ input: { text: '1 2\n2 1\n' } })).toBeUndefined()
})
