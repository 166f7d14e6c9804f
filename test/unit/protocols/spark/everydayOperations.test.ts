import { describe, expect, test } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { loadNarratedSparkProtocol } from '../../../../src/narration/spark/protocol.ts'
import { partitionAndShuffleFileStatusesOf } from '../../../../src/protocols/spark/partitionStatus.ts'
import { choosePartitionsForNextJob } from '../../../../src/protocols/spark/program/actions.ts'
import { sparkExecutorOf } from '../../../../src/protocols/spark/state.ts'
import { recorded } from '../../../support/scenarios.ts'
import { sparkScenario } from '../../../support/sparkScenarios.ts'

const sparkProtocol = await loadNarratedSparkProtocol()

const run = (program: string) => simulate(sparkProtocol, sparkScenario({ program }), { violations: true })
const NUMBERS = 'const numbers = sc.parallelize([3, 1, 2], 2)\n'

test('an action with known jobs runs them in order', () => {
  const action = { operation: 'take', rdd: 0, line: 1, count: 9, jobs: [[0], [1, 2]] }
  const jobs = [[], [[]], [[], [], []]].map((results) => choosePartitionsForNextJob(action, 5, results))
  expect(jobs).toEqual([[0], [1, 2], []])
})

describe('the everyday operations', { tags: ['slow'] }, () => {
  test('the job that samples the keys of a sort adds no result', () => {
    const { results, stages } = run("sc.parallelize([[2, 'b'], [1, 'a']], 2).sortByKey().collect()")
    expect(JSON.stringify(results)).toBe('[[[1,"a"],[2,"b"]]]')
    expect(stages.map(({ job }) => job)).toEqual([0, 1, 1])
  })

  test('a sort of more keys than it samples gives partitions of similar sizes', () => {
    const [sizes] = run(`sc.parallelize(Array.from({ length: 900 }, (_, i) => (i * 7919) % 900), 2)
      .sortBy((x) => x, true, 3).mapPartitions((records) => [records.length]).collect()`).results
    expect(sizes.map((size) => Math.round(size / 100))).toEqual([3, 3, 3])
  })

  test.for(["[[1, 'a'], ['1', 'b']]).countByKey()", "[[1], '[1]']).countByValue()", "[null, 'null']).countByValue()"])(
    'sc.parallelize(%s refuses to merge keys of different types',
    (call) => expect(() => run(`sc.parallelize(${call}`)).toThrow(/cannot keep the keys .* apart/),
  )

  test('the storage level of an RDD changes only after unpersist', () => {
    const persistAfter = (calls: string) => run(`${NUMBERS}numbers.${calls}.persist(StorageLevel.DISK_ONLY).count()`)
    expect(() => persistAfter('cache()')).toThrow(/cannot change the storage level/)
    expect(persistAfter('cache().persist().unpersist()').results).toEqual([3])
  })

  test('saveAsTextFile writes one file for each partition', () => {
    expect(run("sc.parallelize(['a', ['b', 1], 2], 2).saveAsTextFile('out/')").saved_files).toEqual([
      { name: 'out/part-00000', text: 'a\n' },
      { name: 'out/part-00001', text: '["b",1]\n2\n' },
    ])
  })

  test('unpersist empties the caches of the executors', () => {
    const program = `${NUMBERS}numbers.persist(StorageLevel.MEMORY_AND_DISK).count()\nnumbers.unpersist()`
    const recording = recorded(sparkProtocol, sparkScenario({ program }))
    const end = recording.frame(recording.length)
    expect(['E1', 'E2'].map((name) => sparkExecutorOf(end, name).cache)).toEqual([{}, {}])
    const statuses = [...partitionAndShuffleFileStatusesOf(end).partitions.values()].map(({ status }) => status)
    expect(statuses).toEqual(['unpersisted', 'unpersisted'])
  })

  test('an RDD that is cached again after unpersist is computed once more, with the new variables', () => {
    const { results, properties, tasks } = run(`${NUMBERS}let factor = 1
      const products = numbers.map((x) => x * factor).cache()
      products.sum()
      factor = 10
      products.unpersist().cache().sum()
      products.sum()`)
    expect(results).toEqual([6, 60, 60])
    expect(tasks.map(({ computed }) => computed.length)).toEqual([2, 2, 2, 2, 0, 0])
    expect(Object.values(properties)).not.toContain('violated')
  })

  test('each key gets its own copy of the initial value of aggregateByKey', () => {
    const { results } = run(`sc.parallelize([['a', 1], ['b', 2]], 1)
      .aggregateByKey([], (list, x) => { list.push(x); return list }, (a, b) => a.concat(b)).values().collect()`)
    expect(results).toEqual([[[1], [2]]])
  })

  test.each([
    'numbers.sortByKey()',
    'numbers.sortByKey(2)',
    "numbers.sortBy((x) => (x > 1 ? x : 'one')).collect()",
    'numbers.map((x) => ({ x })).top(2)',
    'numbers.filter(() => false).first()',
    'numbers.map(String).sum()',
    'numbers.mapPartitions((records) => records.length).collect()',
    'numbers.aggregateByKey(0, (a, b) => a + b)',
    'numbers.repartition()',
    'numbers.persist(StorageLevel.MEMORY_ONLY_2)',
    'numbers.forEach((x) => x)',
    'numbers.foreach(console.log)',
    "numbers.saveAsTextFile('out'); numbers.saveAsTextFile('out')",
    "numbers.saveAsTextFile('out'); sc.textFile('out/part-00000')",
    'sc.broadcast(numbers)',
    'const names = sc.broadcast({ a: 1 }); numbers.map(() => names.a).collect()',
    'sc.accumulator(0)',
    'numbers.toDF()',
    "spark.read.csv('a.csv')",
  ])('%s is refused', (line) => {
    expect(() => run(NUMBERS + line)).toThrowErrorMatchingSnapshot()
  })
})
