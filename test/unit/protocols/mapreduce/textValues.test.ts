import { spawnSync } from 'node:child_process'
import { beforeAll, describe, expect, inject, test } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { run } from '../../../../src/index.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { COURSE_ASSIGNMENT_JOBS } from '../../../../src/protocols/mapreduce/user-functions/courseJobs.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../../src/protocols/mapreduce/user-functions/exampleJobs.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { runPipe, simulatedOutput } from '../../../support/exportedJob.ts'
import { requirePosix } from '../../../support/platform.ts'
import { job, jobDocument } from './support.ts'

beforeAll(() => loadMapReduceSandbox())

const input = { text: 'a 9\na 10\nb 007' }
const map = "(file, line) => [line.split(' ')]"
const sum = '(key, values) => values.reduce((a, b) => a + b, 0)'

const warningsOf = (config) => simulate(getLoadedProtocol('mapreduce'), job({ input, ...config })).warnings

describe.each([
  ['a sum', { map, reduce: sum }, 'a\t0109\nb\t0007\n', 'a\t19\nb\t0007\n'],
  [
    'a maximum',
    { map, reduce: '(key, values) => values.reduce((a, b) => (a > b ? a : b))' },
    'a\t9\nb\t007\n',
    'a\t10\nb\t007\n',
  ],
  ['the order of values', { map, reduce: '(key, values) => values.join()' }, 'a\t10,9\nb\t007\n', 'a\t9,10\nb\t007\n'],
  ['JSON text', { map: "() => [['k', '[5]']]", reduce: '(key, values) => values[0][0]' }, 'k\t[\n', 'k\t5\n'],
  [
    'a method of numbers',
    { map: "() => [['k', '5']]", reduce: '(key, values) => values[0].toFixed(1)' },
    undefined,
    'k\t5.0\n',
  ],
  [
    'a combiner, which receives lists but no numbers',
    {
      map: "() => [['n', '5'], ['list', '[5]']]",
      combine: "(key, [value]) => (typeof value === 'string' ? '1' : '2')",
      reduce: '(key, [value]) => value + 1',
    },
    'list\t11\nn\t11\n',
    'list\t3\nn\t2\n',
  ],
])('text values in %s', (_, functions, asText, converted) => {
  const configWith = (fields = {}) => ({ input, job: { ...functions, ...fields }, combiner: 'combine' in functions })

  test('stay text by default', () => {
    expect(simulatedOutput(job(configWith()))).toBe(asText)
    expect(simulatedOutput(job(configWith({ parseTextValues: false })))).toBe(asText)
  })

  test('are converted with parseTextValues, also in the exported job', { tags: ['slow'] }, (context) => {
    requirePosix(context)
    const scenario = job(configWith({ parseTextValues: true }))
    expect([simulatedOutput(scenario), runPipe(scenario).stdout]).toEqual([converted, converted])
  })
})

describe('the warning about text that looks like a number', () => {
  const emitting = (value, fields = {}) => ({ job: { map: `() => [['k', ${value}]]`, reduce: sum, ...fields } })
  const quoting = (text) => [{ code: 'numericText', text: expect.stringContaining(text) }]

  test.each(['"3"', '"-2.5"', '"007"', '"12.50"'])('appears if map emits %s', (value) => {
    expect(warningsOf(emitting(value))).toEqual(quoting(value))
  })

  test.each(['3', '"3 m"', '""', '"NaN"', '"[1]"', '["3"]'])('does not appear if map emits %s', (value) => {
    expect(warningsOf(emitting(value))).toEqual([])
  })

  test.each([true, false])('does not appear with parseTextValues: %s', (parseTextValues) => {
    expect(warningsOf(emitting('"007"', { parseTextValues }))).toEqual([])
  })

  test('appears if the text makes reduce fail', () => {
    expect(warningsOf(emitting('"5"', { reduce: '(key, [value]) => value.toFixed(1)' }))).toEqual(quoting('"5"'))
  })

  test('is not about keys or the results of reduce', () => {
    expect(warningsOf({ job: { map: "() => [['3', 1]]", reduce: "() => '4'" } })).toEqual([])
  })

  test('depends on the input, and not on an earlier run of the same functions', () => {
    expect(warningsOf({ job: { map, reduce: sum } })).toEqual(quoting('"9"'))
    expect(warningsOf({ job: { map, reduce: sum }, input: { text: 'a b' } })).toEqual([])
  })

  test.each([1, 2, 3])('names job %i of a chain', (number) => {
    const jobs = [1, 2, 3].map((i) => emitting(i === number ? '"7"' : '7').job)
    expect(warningsOf({ job: jobs })).toEqual(quoting(`job ${number} `))
  })

  test('does not appear for an example of the editor', { tags: ['slow'] }, () => {
    const examples = EXAMPLE_JOBS.map((example) => ({ job: exampleJobFunctions(example, 'words') }))
    for (const config of [...COURSE_ASSIGNMENT_JOBS.map(({ config }) => config), ...examples])
      expect(warningsOf(config)).toEqual([])
  })

  test('is in the result of the library', async () => {
    expect((await run(jobDocument({ input, job: { map, reduce: sum } }))).warnings).toEqual(quoting('"9"'))
  })
})

test.each(['run', 'trace'])('%s prints the warning and names the field', { tags: ['slow'] }, (verb) => {
  const file = JSON.stringify(jobDocument({ input, job: { map, reduce: sum } }))
  const { status, stderr } = spawnSync(process.execPath, [inject('cli'), verb, '-'], { input: file, encoding: 'utf8' })
  expect([status, stderr]).toEqual([0, expect.stringMatching(/^Warning: .*"9".*parseTextValues/)])
})
