/** @module-tag slow */

import * as fc from 'fast-check'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { loadMapReduceSandbox } from '../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { runPipe, simulatedOutput } from '../support/exportedJob.ts'
import { inputCount } from '../support/inputCount.ts'
import { requirePosix } from '../support/platform.ts'
import { read } from '../support/scenarios.ts'

beforeAll(() => loadMapReduceSandbox())
beforeEach(requirePosix)

const WORDS = ['a', 'rose', 'Zoo', '7', '007', '3.10', '-2.5', '[1]', '{}', '"q"', '$(x)', 'é', '漢', '😀', '\ufeff']
const text = fc
  .array(fc.tuple(fc.constantFrom(...WORDS), fc.constantFrom(' ', ' ', '\t', '\n', '\r', '\r\n', '\n\n', '')), {
    minLength: 1,
    maxLength: 14,
    size: 'max',
  })
  .map((parts) => parts.flat().join(''))
const pair = fc.tuple(fc.constantFrom(...WORDS.slice(0, -1), 'a b', 'a\rb'), fc.integer({ min: -9, max: 99 }))
const input = fc.oneof(
  text.map((item) => ({ text: item })),
  fc.tuple(text, text).map((texts) => ({ files: texts.map((one, i) => ({ name: `f${i}.txt`, text: one })) })),
  fc.array(fc.array(pair, { minLength: 1, maxLength: 5 }), { minLength: 1, maxLength: 2 }).map((pairs) => ({ pairs })),
)

/** Names that the exported scripts or Node.js also use. */
const helperName = fc.constantFrom('parse', 'read', 'keyOf', 'process', 'output', 'load', 'main', 'Buffer', 'module')

/** One function body in each of the forms that the sandbox accepts. The body can use the state `calls`. */
function source(name: string, parameters: string, body: fc.Arbitrary<string>): fc.Arbitrary<string> {
  return fc.tuple(body, helperName).chain(([code, helper]) => {
    const arrow = `(${parameters}) => { calls++; ${code} }`
    return fc.constantFrom(
      `let calls = 0;\n${arrow} // the end`,
      `// a comment\nlet calls = 0\nconst ${name} = ${arrow}`,
      `var calls = 0\nfunction ${name}(${parameters}) { calls++; ${code} }`,
      `'use strict'\nlet calls = 0\nconst ${helper} = ${arrow};\n${helper}`,
      `let calls = 0\nfunction ${helper}(${parameters}) { calls++; ${code} }\nfunction ${name}(a, b) { return ${helper}(a, b) }`,
      `calls = 0; /* \`\${'\\\\ */ globalThis.${name} = ${arrow};`,
    )
  })
}

const key = fc.constantFrom('w', 'w.toLowerCase()', 'w.length', 'w[0]', 'w + "\\r"', '"all"', 'w + first')
const value = fc.constantFrom(
  '1',
  'w',
  'calls',
  'w.length / 10',
  'Number(w) || 0',
  '[w, i]',
  '({ w })',
  'first',
  'String(second).replaceAll("\\t", " ")',
  'w > "a"',
  'JSON.stringify(second)',
  '""',
  'Number(w)',
)
const WORDS_OF_RECORD = 'Array.from(String(second).match(/[^ \\t]+/g) ?? [])'
const mapBody = fc.tuple(key, value).map(([k, v]) => `return ${WORDS_OF_RECORD}.map((w, i) => [${k}, ${v}])`)
const reduceBody = fc.constantFrom(
  'return values.reduce((a, b) => a + b)',
  'return values',
  'return values[0]',
  'return values.at(-1)',
  'return values.map((v) => typeof v + (v instanceof Array)).join()',
  'return (values.length / 3).toFixed(2)',
  'return String(values.length)',
  'return values.length > 1 ? values.length : undefined',
  'return [key, calls]',
  'return values.map(String).sort((a, b) => a.localeCompare(b))',
)

const settings = {
  input,
  combiner: fc.boolean(),
  reducers: fc.integer({ min: 1, max: 3 }),
  partitioner: fc.constantFrom('hash', 'text', 'firstLetter'),
  split_bytes: fc.integer({ min: 12, max: 60 }),
}
const JOB_RECORD = { requiredKeys: ['map', 'reduce'], noNullPrototype: true }

const jobThatReturns = fc.record(
  {
    map: source('map', 'first, second', mapBody),
    combine: source('combine', 'key, values', reduceBody),
    reduce: source('reduce', 'key, values', reduceBody),
  },
  JOB_RECORD,
)

const emittedKey = fc.oneof(
  key,
  fc.constantFrom(
    '[w, i]',
    '[i * 5 - 7, w]',
    '[Number(w) || w]',
    'i % 2 ? [w] : JSON.stringify([w])',
    '[w.length, first].slice(0, 1 + (i % 2))',
    '"0:" + w',
  ),
)
const emittingMapBody = fc
  .tuple(emittedKey, value)
  .chain(([k, v]) =>
    fc.constantFrom(
      `${WORDS_OF_RECORD}.forEach((w, i) => emit(${k}, ${v}))`,
      `return ${WORDS_OF_RECORD}.map((w, i) => (i % 2 ? [${k}, ${v}] : emit(${k}, ${v})))`,
    ),
  )
const emittingReduceBody = fc.oneof(
  reduceBody,
  fc.constantFrom(
    'for (const value of values) emit(key, value)',
    'values.forEach((value, i) => emit([-i, "row"], [key, value]))',
    'emit("z", key); emit("[1]", calls); return values.length',
    'if (values.length > 1) emit(key, key instanceof Array)',
  ),
)
// The results of partition and compare must not depend on earlier calls, because Hadoop makes different calls.
const partitionBody = fc.constantFrom(
  'return String(key).length % reducers',
  'return key instanceof Array ? reducers - 1 : 0',
  'return (String(key[0]).codePointAt(0) + 1) % reducers',
)
const compareBody = fc.constantFrom(
  'return String(b).length - String(a).length',
  'return JSON.stringify(b).localeCompare(JSON.stringify(a))',
  'return String(a[0]).toLowerCase().localeCompare(String(b[0]).toLowerCase())',
  'return (b instanceof Array) - (a instanceof Array)',
)

const jobThatEmits = fc.record(
  {
    map: source('map', 'first, second', emittingMapBody),
    combine: source('combine', 'key, values', emittingReduceBody),
    reduce: source('reduce', 'key, values', emittingReduceBody),
    partition: source('partition', 'key, reducers', partitionBody),
    compare: source('compare', 'a, b', compareBody),
    reducers: fc.integer({ min: 1, max: 3 }),
  },
  JOB_RECORD,
)

const chain = fc.oneof(
  fc.tuple(jobThatEmits, jobThatEmits),
  jobThatEmits.map((job) => ({ ...job, repeat: 2 })),
)

async function expectPipeEqualsRun(configs: fc.Arbitrary<object>, numRuns: number): Promise<void> {
  let withOutput = 0
  const property = fc.property(configs, (drawn) => {
    const scenario = read({
      schema: 'clusterscope/1',
      lab: 'mapreduce',
      title: 'random functions',
      config: { ...drawn, workers: 3 },
      actions: [{ do: 'submit' }],
    })
    const expected = simulatedOutput(scenario)
    const { status, stdout } = runPipe(scenario)
    expect({ status, stdout }).toEqual({ status: expected === undefined ? 1 : 0, stdout: expected ?? '' })
    if (expected) withOutput++
  })
  await fc.assert(property, { numRuns })
  // Two jobs that both fail would also be equal.
  expect(withOutput).toBeGreaterThanOrEqual(numRuns / 2)
}

const singleJobs = fc.record({ ...settings, job: jobThatReturns })
const SLOW = { tags: ['slow'], timeout: 0 }

test('the exported pipe equals the run for many random jobs', SLOW, () =>
  expectPipeEqualsRun(singleJobs, inputCount(50)),
)

test('the exported pipe equals the run for jobs with emit, tuples, partition and compare', SLOW, () =>
  expectPipeEqualsRun(fc.record({ ...settings, job: jobThatEmits }), inputCount(50)),
)

test('the exported pipe equals the run for chains and repeated jobs', SLOW, () =>
  // Each job's output is larger than its input, so small splits would start too many processes.
  expectPipeEqualsRun(
    fc.record({ ...settings, split_bytes: fc.integer({ min: 40, max: 200 }), job: chain }),
    inputCount(15),
  ),
)
