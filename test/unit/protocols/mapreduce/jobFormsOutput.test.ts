import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { job, resultOf } from './support.ts'

const EMIT_WORDS = "(file, line) => { for (const word of line.split(' ')) emit(word, 1) }"

const run = (text: string, functions: object, config: object = {}) =>
  resultOf(job({ input: { text }, job: { map: EMIT_WORDS, ...functions }, reducers: 2, ...config }))
const verdictsOf = ({ properties }) => [properties.CountsAddUp, properties.OutputIsDirectCount]

describe('the output invariants of a job that emits any rows', () => {
  test.each([false, true])('hold if a key is repeated within and across files, with combiner %s', (combiner) => {
    const combine = '(key, values) => values.forEach((value) => emit(key, value))'
    const result = run(
      'a b a c\n',
      { combine, reduce: "(key, values) => values.map(() => emit('all', 1))" },
      { combiner },
    )
    expect(result.output.map(({ pairs }) => pairs.length)).toEqual([1, 3])
    expect([result.why, ...verdictsOf(result)]).toEqual([null, 'holds', 'holds'])
  })

  test('notice a pair that two reducers write in place of two different pairs', () => {
    const result = run('a b\n', { reduce: "let calls = 0; () => emit('call', ++calls)" })
    expect(result.output.flatMap(({ pairs }) => pairs)).toEqual([
      ['call', 1],
      ['call', 1],
    ])
    expect(verdictsOf(result)).toEqual(['violated', 'violated'])
  })

  test('do not claim a correct total if no value is a number', () => {
    for (const reduce of ["(key) => emit(key, 'x')", "() => 'x'"])
      expect(verdictsOf(run('a b\n', { map: '(file, line) => [[line, 1]]', reduce }))).toEqual(['undecided', 'holds'])
  })

  test('notice equal keys at different reducers, and do not blame the combiner', () => {
    const functions = { reduce: '(key, values) => values.reduce((a, b) => a + b)', compare: '() => 0' }
    const result = run('a b\n', functions, { combiner: true })
    expect([result.why, ...verdictsOf(result)]).toEqual([null, 'holds', 'violated'])
  })

  test('blame a combiner that changes the key', () => {
    const result = run('a\n', { reduce: "(key) => emit(key + '!', 1)" }, { combiner: true })
    expect(result.why).toContain('"a!!"')
  })
})

test('tuples, partition, compare and emit give the result of a direct computation', { tags: ['slow'] }, async () => {
  const reading = fc.tuple(fc.constantFrom('a', 'b', 'é', '[1]', '10'), fc.integer({ min: -12, max: 12 }), fc.nat(5))
  const settings = fc.record({
    reducers: fc.integer({ min: 1, max: 4 }),
    split_bytes: fc.integer({ min: 20, max: 200 }),
    combiner: fc.boolean(),
  })
  const sum = 'values.reduce((a, b) => a + b)'
  const functions = {
    map: "(file, line) => { const [name, day, n] = line.split(' '); emit([name, +day], +n) }",
    combine: `(key, values) => emit(key, ${sum})`,
    partition: '([name, day], reducers) => Math.abs(day) % reducers',
    compare: '(a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0)',
    reduce: `(key, values) => { const total = ${sum}; if (total > 0) emit(key, total); if (total > 3) emit(key[0], key[1]) }`,
  }
  await fc.assert(
    fc.property(fc.array(reading, { minLength: 1, maxLength: 40, size: 'max' }), settings, (readings, config) => {
      const expected = Array.from({ length: config.reducers }, () => [])
      for (let day = 12; day >= -12; day--) {
        for (const name of ['10', '[1]', 'a', 'b', 'é']) {
          const total = readings.reduce((all, row) => (row[0] === name && row[1] === day ? all + row[2] : all), 0)
          const file = expected[Math.abs(day) % config.reducers]
          if (total > 0) file.push([JSON.stringify([name, day]), total])
          if (total > 3) file.push([name, day])
        }
      }
      const result = run(readings.map((row) => `${row.join(' ')}\n`).join(''), functions, config)
      expect(result.output.map(({ pairs }) => pairs)).toEqual(expected)
      expect([result.why, result.properties.OutputIsDirectCount]).toEqual([null, 'holds'])
    }),
    { seed: 35, numRuns: 40 },
  )
})
