import { beforeAll, expect, test } from 'vitest'
import { buildOutputFileViewModels } from '../../../../src/labs/mapreduce/model/outputFiles.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { job, outputPairs, record, resultOf } from './support.ts'

beforeAll(() => loadMapReduceSandbox())

const dances = {
  input: { text: 'waltz 3\nwaltz 4\nwaltz 4\ntango 5\ntango 6\n' },
  job: {
    map: '(file, line) => { const [dance, minutes] = line.split(" "); return [[dance, Number(minutes)]] }',
    reduce: '(dance, all) => (all.reduce((a, b) => a + b) / all.length).toFixed(2)',
  },
}

const violated = ({ properties }) => Object.keys(properties).filter((name) => properties[name] === 'violated')

test('a rounded average stays a string, and the output file has no type markers', () => {
  const result = resultOf(job(dances, [{ do: 'read', file: 'part-r-00000', length: 22, at_ms: 60_000 }]))
  expect(outputPairs(result)).toEqual([
    ['tango', '5.50'],
    ['waltz', '3.67'],
  ])
  expect(violated(result)).toEqual([])
  expect(result.reads[0].text).toBe('tango\t5.50\nwaltz\t3.67\n')
})

test('the figure never rounds a string value in an output file', () => {
  const recording = record(job({ job: { map: '() => [["pi", 1]]', reduce: '() => "3.14159"' } }))
  const shown = recording.steps.flatMap(
    ({ index }) => buildOutputFileViewModels(recording.frame(index), [false], true)[0].pairs,
  )
  expect(new Set(shown.map(([, value]) => value))).toEqual(new Set(['3.14159']))
})

const strings = ['007', '3.10', '7', '-1.5', '1e+21', 'NaN', 'Infinity', '', '[1]', '{}', '[x', '%20', 'false', 'null']
const values = [...strings, 7, 0.5, [1], {}, true, false, null]

test.each([false, true])('every value reaches reduce exactly as map emitted it, with combiner %s', (combiner) => {
  const map = `() => ${JSON.stringify(values.map((value, i) => [`k${10 + i}`, value]))}`
  const run = (reduce) => resultOf(job({ job: { map, combine: '(k, [v]) => v', reduce }, combiner, reducers: 2 }))
  const received = run('(key, [value]) => [value]')
  expect(outputPairs(received).map(([, json]) => JSON.parse(json)[0])).toEqual(values)

  const returned = run('(key, [value]) => value')
  const printed = values.map((value) => (['object', 'boolean'].includes(typeof value) ? JSON.stringify(value) : value))
  expect(outputPairs(returned).map(([, value]) => value)).toEqual(printed)
  expect(printed.map((_, i) => returned.grouped[`k${10 + i}`][0])).toEqual(printed)
  expect([violated(received), violated(returned), returned.why]).toEqual([[], [], null])
})

test('a string that looks like a number is sorted and counted like any string', () => {
  const run = (emitted) =>
    resultOf(job({ job: { map: `() => ${emitted}.map((v) => ["k", v])`, reduce: '(k, vs) => vs' } }))
  const digits = run('["9", "10", "09", 11]')
  expect(digits.grouped.k).toEqual([11, '09', '10', '9'])
  expect(digits.counters).toEqual(run('["a", "bb", "cc", 11]').counters)
})

test('fractions in several output files add up, whatever the order of addition', () => {
  const functions = { map: '() => [["a", 0.1], ["b", 0.2], ["c", 0.3], ["d", 0.6]]', reduce: '(k, [v]) => v' }
  for (const reducers of [2, 3, 4]) expect(violated(resultOf(job({ job: functions, reducers })))).toEqual([])
})

test.each([false, true])('booleans and null differ from their names, with parseTextValues %s', (parseTextValues) => {
  const map = '() => [false, "false", null, "null", true].map((v) => ["k", v])'
  const result = resultOf(job({ job: { map, reduce: '(k, vs) => vs', parseTextValues } }))
  expect(outputPairs(result)).toEqual([['k', '["false",false,"null",null,true]']])
})
