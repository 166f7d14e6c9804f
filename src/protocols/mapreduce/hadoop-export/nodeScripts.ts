import type { MapReduceConfig, Partitioner } from '../config.ts'
import type { MapInputMode } from '../state.ts'
import type { JobFunctionName } from '../text/failures.ts'
import { VALUE_CONVERSION_SCRIPT } from '../user-functions/prelude.ts'
import { SANDBOX_POLYFILL_SOURCE } from './sandboxBuiltIns.ts'

// Code for reading and writing lines, which is copied into every script. The scripts cannot share it with `require`,
// because Hadoop stores each file of a job in a different folder.

const LINE_IO = String.raw`// Calls onLine for each line of standard input, until it returns false. Only one chunk is in memory at a time.
async function forEachLine(lineEnd, onLine) {
  let rest = ''
  let endedAtCr = false
  for await (let chunk of process.stdin.setEncoding('utf8')) {
    // A CRLF can straddle two chunks.
    if (endedAtCr && chunk[0] === '\n') chunk = chunk.slice(1)
    const lines = chunk.split(lineEnd)
    endedAtCr = chunk.endsWith('\r') && lines.at(-1) === ''
    lines[0] = rest + lines[0]
    rest = lines.pop()
    for (const line of lines) {
      if (onLine(line) === false) return flush()
      if (output.length > 65536) await flush()
    }
  }
  if (rest !== '') onLine(rest)
  await flush()
}

let output = ''
async function flush() {
  const hasRoom = process.stdout.write(output)
  output = ''
  if (!hasRoom) await require('node:events').once(process.stdout, 'drain')
}

function parsePair(line) {
  const tab = line.indexOf('\t')
  const text = line.slice(tab + 1)
  const number = Number(text)
  return [line.slice(0, tab), Number.isFinite(number) && String(number) === text ? number : text]
}`

const indent = (code: string) => code.trimEnd().replace(/^(?=.)/gm, '  ')

const LOADER = String.raw`// Evaluates NAME.js as a script with its own global scope, as the page does.
// The function is the value of the script's last expression, or else the variable NAME.
function load(name) {
  const vm = require('node:vm')
  const { dirname, join } = require('node:path')
  const filename = join(dirname(process.argv[1]), name + '.js')
  const context = vm.createContext()
  vm.runInContext('(' + addBuiltIns + ')()', context)
  const wrap = vm.runInContext('(' + createWrappers + ')()', context)
  const value = vm.runInContext(require('node:fs').readFileSync(filename, 'utf8'), context, { filename })
  return wrap(typeof value === 'function' ? value : vm.runInContext(name, context))
}

// Converts keys and values to and from text.
function createWrappers() {
  'use strict'
  const { Array, Number, String } = globalThis
${indent(VALUE_CONVERSION_SCRIPT)}
  return (userFunction) => ({
    map(key, value) {
      const pairs = userFunction(key, value)
      if (!Array.isArray(pairs) || !pairs.every((pair) => Array.isArray(pair) && pair.length === 2))
        throw new TypeError('map must return a list of [key, value] pairs')
      let lines = ''
      for (const pair of pairs) lines += keyOf(pair[0]) + '\t' + valueOf(pair[1]) + '\n'
      return lines
    },
    reduce(key, values) {
      const result = userFunction(key, Array.from(values, read))
      return result === undefined ? undefined : valueOf(result)
    },
  })
}

// Makes the standard library of Node.js match that of the page's interpreter (QuickJS).
function addBuiltIns() {
${indent(SANDBOX_POLYFILL_SOURCE)}
}`

const GROUPING = String.raw`// Calls onGroup once for each key. The input must be sorted by key.
async function forEachGroup(onGroup) {
  let key
  let values = []
  await forEachLine('\n', (line) => {
    const pair = parsePair(line)
    if (pair[0] !== key && values.length > 0) {
      onGroup(key, values)
      values = []
    }
    key = pair[0]
    values.push(pair[1])
  })
  if (values.length > 0) onGroup(key, values)
  await flush()
}`

const script = (description: string, main: string, ...helpers: string[]) =>
  `#!/usr/bin/env node
${description}

async function main() {
${indent(main)}
}

${helpers.join('\n\n')}

main().catch((error) => {
  console.error(error)
  process.exit(1)
})
`

export function mapperScript(mode: MapInputMode): string {
  return script(
    `// Applies map.js to each line of standard input and writes "key<tab>value" lines.
// Usage: node mapper.cjs [FIRST_LINE [LAST_LINE]]`,
    String.raw`const { map } = load('map')
const file = require('node:path').basename(process.env.mapreduce_map_input_file ?? 'input')
const [first = 1, last = Infinity] = process.argv.slice(2).map(Number)
// Hadoop gives each map task its own split. A byte order mark is skipped only at the start of the file.
const isStartOfFile = Number(process.env.mapreduce_map_input_start ?? 0) === 0
let number = 0
await forEachLine(${mode === 'pairs' ? /\n/ : /\r\n|\r|\n/}, (line) => {
  if (++number > last) return false
  if (number === 1 && isStartOfFile) line = line.replace(/^\ufeff/, '')
  if (number >= first) output += ${mode === 'pairs' ? 'map(...parsePair(line))' : 'map(file, line)'}
})`,
    LINE_IO,
    LOADER,
  )
}

/** @param name the function to combine with. A job without a combine function uses reduce. */
export function combinerScript(name: Exclude<JobFunctionName, 'map'>): string {
  return script(
    `// Applies ${name}.js to the sorted output of one map task.`,
    String.raw`const { reduce } = load('${name}')
await forEachGroup((key, values) => {
  const value = reduce(key, values)
  if (value !== undefined) output += key + '\t' + value + '\n'
})`,
    GROUPING,
    LINE_IO,
    LOADER,
  )
}

const VALUE_ORDER = String.raw`// Removes the tab that marks a string which looks like a number or JSON.
const unmarked = (value) => (typeof value === 'string' && value[0] === '\t' ? value.slice(1) : value)

// Hadoop does not order the values of a key. The page does: numbers ascending, then strings by their bytes.
function compareValues(a, b) {
  if (typeof a === 'number') return typeof b === 'number' ? a - b : -1
  if (typeof b === 'number') return 1
  const compareBytes = (x, y) => (x === y ? 0 : Buffer.compare(Buffer.from(x), Buffer.from(y)))
  return compareBytes(unmarked(a), unmarked(b)) || compareBytes(a, b)
}`

export function reducerScript(): string {
  return script(
    '// Applies reduce.js to "key<tab>value" lines that are sorted by key, and writes one line for each key.',
    String.raw`const { reduce } = load('reduce')
await forEachGroup((key, values) => {
  const value = reduce(key, values.sort(compareValues))
  if (value !== undefined) output += key + '\t' + unmarked(value) + '\n'
})`,
    VALUE_ORDER,
    GROUPING,
    LINE_IO,
    LOADER,
  )
}

/** The same functions as in `partitioners.ts`, as source code for the exported job. */
const PARTITION_FUNCTIONS: Readonly<Record<Partitioner, string>> = {
  hash: `// Java's String.hashCode.
function partitionOf(key, reducers) {
  let hash = 0
  for (let i = 0; i < key.length; i++) hash = (Math.imul(31, hash) + key.charCodeAt(i)) | 0
  return (hash & 0x7fffffff) % reducers
}`,
  text: `// Hadoop's Text.hashCode.
function partitionOf(key, reducers) {
  let hash = 1
  for (const byte of Buffer.from(key)) hash = (Math.imul(31, hash) + ((byte << 24) >> 24)) | 0
  return (hash & 0x7fffffff) % reducers
}`,
  firstLetter: `// Equal ranges of the alphabet. Keys that start with another character go to reducer 0.
function partitionOf(key, reducers) {
  const letter = (key.charCodeAt(0) | 0x20) - 97
  return letter >= 0 && letter < 26 ? Math.ceil(((2 * letter + 1) * reducers) / 52) - 1 : 0
}`,
}

export function partitionerScript({ partitioner, reducers }: MapReduceConfig): string {
  return script(
    `// Copies the "key<tab>value" lines that belong to one reducer. Only pipe.sh uses this script.
// Usage: node partitioner.cjs REDUCER`,
    String.raw`const reducer = Number(process.argv[2])
await forEachLine('\n', (line) => {
  if (partitionOf(parsePair(line)[0], ${reducers}) === reducer) output += line + '\n'
})`,
    PARTITION_FUNCTIONS[partitioner],
    LINE_IO,
  )
}
