import { beforeAll, describe, expect, test } from 'vitest'
import type { MapInputMode } from '../../../../src/protocols/mapreduce/state.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../../src/protocols/mapreduce/user-functions/exampleJobs.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { numbersIn } from '../../../support/numbersIn.ts'
import { failureOf, job, outputPairs, publicJob, resultOf } from './support.ts'

let now = () => 0
beforeAll(() => loadMapReduceSandbox(() => now()))

const sum = '(key, values) => values.reduce((a, b) => a + b)'
const mean = '(key, values) => values.reduce((a, b) => a + b) / values.length'
const days = {
  pairs: [
    [
      ['mon', 100],
      ['mon', 200],
    ],
    [['mon', 300]],
  ],
}

const exampleJob = (id: string, how: MapInputMode) => {
  const found = EXAMPLE_JOBS.find((job) => job.id === id)
  if (found === undefined) throw new Error(id)
  return exampleJobFunctions(found, how)
}

describe('custom map and reduce functions', () => {
  test.each([true, false])(
    'the example word count gives the same result as the built-in job, with combiner %s',
    (combiner) => {
      const config = {
        input: { text: 'to be or  not to be\n\nÄpfel to\n' },
        split_bytes: 7,
        reducers: 2,
        combiner,
      }
      const own = resultOf(job({ ...config, job: exampleJob('wordcount', 'words') }))
      const builtIn = resultOf(job(config))
      expect(own.output).toEqual(builtIn.output)
      expect(own.counters).toEqual(builtIn.counters)
      expect(own.properties).toEqual(builtIn.properties)
    },
  )

  test('an inverted index lists the files that contain each word', () => {
    const files = [
      { name: 'a.txt', text: 'rose is\na rose\n' },
      { name: 'b.txt', text: 'a tulip' },
    ]
    for (const combiner of [true, false]) {
      const result = resultOf(job({ input: { files }, job: exampleJob('index', 'words'), combiner }))
      expect(outputPairs(result)).toEqual([
        ['a', '["a.txt","b.txt"]'],
        ['is', '["a.txt"]'],
        ['rose', '["a.txt"]'],
        ['tulip', '["b.txt"]'],
      ])
    }
  })

  test('grep finds the matching lines', () => {
    const result = resultOf(job({ input: { text: 'a rose\nno\nA Rose is\n' }, job: exampleJob('grep', 'words') }))
    expect(outputPairs(result)).toEqual([
      ['A Rose is', 1],
      ['a rose', 1],
    ])
  })

  test('an average that passes on sums and counts is correct with a combiner', () => {
    const result = resultOf(job({ input: days, job: exampleJob('average', 'pairs'), combiner: true }))
    expect(outputPairs(result)).toEqual([['mon', 200]])
    expect(result.why).toBeNull()
    expect(result.properties.OutputIsDirectCount).toBe('holds')
  })

  test('an average of averages is detected and explained', () => {
    const means = { map: '(k, v) => [[k, v]]', combine: mean, reduce: mean }
    const result = resultOf(job({ input: days, job: means, combiner: true }))
    expect(outputPairs(result)).toEqual([['mon', 225]])
    expect(numbersIn(result.why)).toEqual([225, 200])
    expect(result.why).toMatchInlineSnapshot(
      `"The combiner changes the result: key "mon" gets 225 with the combiner and 200 without it. A combiner must not change the result. For example, an average of averages is wrong when the groups have different sizes. To compute an average, emit the sum and the count instead."`,
    )
    expect(result.properties.OutputIsDirectCount).toBe('violated')
    expect(result.stuck).toHaveLength(1)
    expect(resultOf(job({ input: days, job: means })).why).toBeNull()
  })

  test('in the built-in scenarios, a mean of means differs from the mean', () => {
    const pairs = publicJob('pairs-combined')
    const [means] = resultOf({ ...pairs, config: { ...pairs.config, job: exampleJob('means', 'pairs') } }).stuck
    expect(numbersIn(means.says)).toContain(4.833)
    const [average] = resultOf(publicJob('average')).stuck
    expect(average.says).toContain('berlin')
    expect(numbersIn(average.says)).toEqual(expect.arrayContaining([5.667, 5]))
  })

  const stopped = (line, limit) => ({ kind: 'functionStopped', line, limit })
  // These messages are part of a run's hash, so they must never be reworded.
  const threw = (line, message) => ({ kind: 'functionThrew', line, message })
  const NO_BIGINT = 'use ordinary numbers, because arithmetic on a BigInt can take unlimited time'

  function expectMapFailure(map, cause) {
    const scenario = job({ job: { map, reduce: sum } })
    const result = resultOf(scenario)
    expect(result.status).toBe('failed')
    expect(failureOf(scenario)).toEqual({
      kind: 'taskFailed',
      task: 'm0',
      times: 4,
      cause: { name: 'map', ...cause },
    })
    expect(result.stuck).toEqual([{ says: expect.stringContaining(result.why), remedy: [] }])
    expect(result.properties.EachSplitCountedOnce).toBe('undecided')
    expect(result.stuck[0].says).toMatchSnapshot()
  }

  test.each([
    ['() => {\n  while (true) {}\n}', stopped(1, 'steps')],
    [
      '() => {\n\n  fetch("/")\n}',
      threw(3, 'fetch is not available: a job’s functions cannot use the network or files'),
    ],
    ['() => [["a", // 1n\n "2n" + 3n ** 330000n]]', threw(2, `3n is not available: ${NO_BIGINT}`)],
    ['() => [["a", String(BigInt(2))]]', threw(1, `BigInt is not available: ${NO_BIGINT}`)],
    ['() => [["a", Date.now()]]', threw(1, 'Date is not available: a job’s functions cannot read the time')],
    [
      '() => [["a", Math.random()]]',
      threw(1, 'random is not available: a task that runs again must give the same result'),
    ],
    ['() => {\n  return [1 2]\n}', threw(2, "expecting ']'")],
    ['() => 5', threw(null, 'the result must be a list of pairs, [[key, value], …], but it is 5')],
    ['function map() {\n  return map()\n}', stopped(2, 'stack')],
  ])('%j is stopped, and the step says why', expectMapFailure)

  test('the time limit stops a slow function, even if it catches errors, and does not affect later results', () => {
    const copies = `(file, line) => {
  for (let i = 0; i < 10000; i++) try { JSON.stringify(line) } catch {}
  return [[line, 1]]
}`
    const scenario = (more: string) => job({ job: { map: copies + more, reduce: sum } })
    const inTime = resultOf(scenario(''))
    expect(inTime.status).toBe('done')
    let seconds = 0
    now = () => 5000 * seconds++
    expect(failureOf(scenario(' ')).cause).toEqual({ name: 'map', ...stopped(null, 'time') })
    expect(resultOf(scenario(' ')).why).toMatchInlineSnapshot(
      `"map task 0 failed 4 times: map: stopped, because the function takes too long"`,
    )
    now = () => 0
    expect(resultOf(scenario('  ')).output).toEqual(inTime.output)
  })

  test('a failing reduce function is reported with its task and line', () => {
    const functions = { map: '(file, line) => [[line, 1]]', reduce: '(key, values) =>\n  values.x.y' }
    expect(failureOf(job({ job: functions }))).toMatchObject({
      task: 'r0',
      times: 4,
      cause: { name: 'reduce', line: 2 },
    })
  })

  test('no state carries over from one task to the next', () => {
    const map = '{ let n = 0; globalThis.map = (file, line) => [[line, ++n]] }'
    const files = [
      { name: 'a', text: 'x\ny\n' },
      { name: 'b', text: 'z\n' },
    ]
    expect(outputPairs(resultOf(job({ input: { files }, job: { map, reduce: sum } })))).toEqual([
      ['x', 1],
      ['y', 2],
      ['z', 1],
    ])
  })
})
