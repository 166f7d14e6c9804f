import { spawnSync } from 'node:child_process'
import { beforeAll, describe, expect, inject, test } from 'vitest'
import { COURSE_ASSIGNMENT_JOBS } from '../../../../src/protocols/mapreduce/user-functions/courseJobs.ts'
import { EXAMPLE_JOBS, exampleJobFunctions } from '../../../../src/protocols/mapreduce/user-functions/exampleJobs.ts'
import {
  cachedEffectOfParsingTextValues,
  mapReduceUserCodeRunner,
} from '../../../../src/protocols/mapreduce/user-functions/precompute.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { computeEffectOfParsingTextValues } from '../../../../src/protocols/mapreduce/user-functions/textValues.ts'
import { runPipe, simulatedOutput } from '../../../support/exportedJob.ts'
import { requirePosix } from '../../../support/platform.ts'
import { job, jobDocument } from './support.ts'

beforeAll(() => loadMapReduceSandbox())

const input = { text: 'a 9\na 10\nb 007' }
const map = "(file, line) => [line.split(' ')]"
const sum = '(key, values) => values.reduce((a, b) => a + b, 0)'

function differenceOf(config) {
  const scenario = job({ input, ...config })
  simulatedOutput(scenario)
  return computeEffectOfParsingTextValues(scenario)
}

// The converted outputs are those of release c050a76.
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

  test('stay text, with a warning unless the job has chosen a rule', () => {
    expect(simulatedOutput(job(configWith()))).toBe(asText)
    expect(simulatedOutput(job(configWith({ parseTextValues: false })))).toBe(asText)
    expect(differenceOf(configWith())).toMatchSnapshot()
    for (const parseTextValues of [true, false]) expect(differenceOf(configWith({ parseTextValues }))).toBeUndefined()
  })

  test('are converted with parseTextValues, also in the exported job', { tags: ['slow'] }, (context) => {
    requirePosix(context)
    const scenario = job(configWith({ parseTextValues: true }))
    expect([simulatedOutput(scenario), runPipe(scenario).stdout]).toEqual([converted, converted])
  })
})

test.each([
  ['the output is the same', '(key, values) => values.reduce((a, b) => a + Number(b), 0)'],
  ['the job would fail with the conversion', '(key, values) => values[0].padStart(5)'],
])('there is no warning if %s', (_, reduce) => {
  expect(differenceOf({ job: { map, reduce } })).toBeUndefined()
})

test('a later job of a chain gets the warning', () => {
  const first = { map, reduce: '(key, values) => values.length' }
  expect(differenceOf({ job: [first, { map: "(file, line) => [line.split('\\t')]", reduce: sum }] })).toContain('a 02')
})

test('no example of the editor gets the warning', { tags: ['slow'] }, () => {
  const examples = EXAMPLE_JOBS.map((example) => ({ job: exampleJobFunctions(example, 'words') }))
  for (const config of [...COURSE_ASSIGNMENT_JOBS.map(({ config }) => config), ...examples])
    expect(differenceOf(config)).toBeUndefined()
})

test('the page uses the comparison of the worker', () => {
  const scenario = job({ input, job: { map, reduce: sum }, reducers: 7 })
  const results = structuredClone(mapReduceUserCodeRunner.precompute(scenario))
  expect(results.textValueDifference).toContain('a 19')
  mapReduceUserCodeRunner.adopt(scenario, { ...results, textValueDifference: 'from the worker' })
  expect(cachedEffectOfParsingTextValues(scenario)).toBe('from the worker')
})

test.each(['run', 'trace'])('%s prints the warning and names the field', { tags: ['slow'] }, (verb) => {
  const file = JSON.stringify(jobDocument({ input, job: { map, reduce: sum } }))
  const { status, stderr } = spawnSync(process.execPath, [inject('cli'), verb, '-'], { input: file, encoding: 'utf8' })
  expect([status, stderr]).toEqual([0, expect.stringMatching(/a 0109.*a 19.*parseTextValues/)])
})
