import { SANDBOX_FAILURE_SCRIPT, SANDBOX_FREEZE_SCRIPT } from '../../../sandbox/guardScripts.ts'
import { SANDBOX_JSON_SCRIPT } from '../../../sandbox/jsonScript.ts'
import { SPARK_PROGRAM_LIMITS } from './limits.ts'

/** The name of the user's program in stack traces. */
export const SPARK_PROGRAM_FILE_NAME = 'program.js'

/** Defines `sc` and the RDDs. A transformation only records its call: lineage.ts derives everything else. */
const DRIVER_SCRIPT = `
const [calls, functions] = [[], []]
let results, action, actionFunction
let [finishedActions, isInTask] = [0, false]

// The loop ends with an interrupt, which skips every catch and finally block. Variables therefore keep their values.
const pause = () => {
  requestInterrupt()
  for (;;);
}
const begin = (operation) => {
  if (isInTask) refuse(operation + ' cannot be called inside a task', 'Only the driver can use sc and RDDs. Use join, or collect the other RDD into a variable first.')
  if (action !== undefined) pause()
}
const checkFunction = (operation, value, example) => {
  if (typeof value !== 'function') refuse(operation + ' needs a function', 'For example: ' + operation + '(' + example + ')')
  return value
}
const transform = (operation, parents, { partitions, apply, ...details } = {}) => {
  begin(operation)
  if (!parents.every(RDD.isRdd)) refuse(operation + ' needs another RDD')
  if (partitions !== undefined && !(Number.isInteger(partitions) && partitions >= 1 && partitions <= LIMITS.partitionsPerRdd))
    refuse('The number of partitions must be a whole number from 1 to ' + LIMITS.partitionsPerRdd)
  if (calls.length === LIMITS.rdds) refuse('The program creates more than ' + LIMITS.rdds + ' RDDs', 'Use fewer iterations.')
  calls.push({ operation, parents: parents.map(RDD.idOf), partitions, ...details, isCached: false, stack: new Error().stack.slice(0, 500) })
  functions.push(apply)
  return freeze(new RDD(calls.length - 1))
}
const act = (operation, rdd, { apply, count } = {}) => {
  begin(operation)
  if (finishedActions < results.length) return results[finishedActions++]
  if (finishedActions === LIMITS.actions) refuse('The program runs more than ' + LIMITS.actions + ' actions')
  action = { operation, rdd: RDD.idOf(rdd), count, stack: new Error().stack.slice(0, 500) }
  actionFunction = apply
  pause()
}

class RDD {
  #id
  constructor(id) { this.#id = id }
  static isRdd = (value) => Object(value) === value && #id in value
  static idOf = (rdd) => rdd.#id
  map(f) { return transform('map', [this], { apply: checkFunction('map', f, '(x) => x + 1') }) }
  flatMap(f) { return transform('flatMap', [this], { apply: checkFunction('flatMap', f, "(line) => line.split(' ')") }) }
  filter(f) { return transform('filter', [this], { apply: checkFunction('filter', f, '(x) => x > 0') }) }
  mapValues(f) { return transform('mapValues', [this], { apply: checkFunction('mapValues', f, '(x) => x + 1') }) }
  keys() { return transform('keys', [this]) }
  values() { return transform('values', [this]) }
  union(other, ...more) {
    if (more.length > 0) refuse('union takes one RDD', 'To combine three RDDs, write a.union(b).union(c).')
    return transform('union', [this, other])
  }
  distinct(partitions) { return transform('distinct', [this], { partitions }) }
  groupByKey(partitions) { return transform('groupByKey', [this], { partitions }) }
  reduceByKey(f, partitions) { return transform('reduceByKey', [this], { partitions, apply: checkFunction('reduceByKey', f, '(a, b) => a + b') }) }
  join(other, partitions) { return transform('join', [this, other], { partitions }) }
  partitionBy(partitions = 0) { return transform('partitionBy', [this], { partitions }) }
  cache() {
    begin('cache')
    calls[this.#id].isCached = true
    return this
  }
  collect() { return act('collect', this) }
  count() { return act('count', this) }
  reduce(f) { return act('reduce', this, { apply: checkFunction('reduce', f, '(a, b) => a + b') }) }
  take(count) {
    if (!Number.isInteger(count) || count < 0) refuse('take needs a number of records', 'For example: take(3)')
    return act('take', this, { count })
  }
}
class SparkContext {
  textFile(file, partitions) {
    if (typeof file !== 'string') refuse('textFile needs a file name', "For example: sc.textFile('input.txt')")
    return transform('textFile', [], { file, partitions })
  }
  parallelize(records, partitions) {
    if (!isArray(records)) refuse('parallelize needs an array', 'For example: sc.parallelize([1, 2, 3])')
    return transform('parallelize', [], { records: Array.from(records, copyRecord), partitions })
  }
}

// A name that the class lacks is looked up in its parent, which is a proxy.
for (const [{ prototype }, owner] of [[RDD, 'An RDD'], [SparkContext, 'sc']]) {
  delete prototype.constructor
  const known = Object.getOwnPropertyNames(prototype)
  freeze(Object.setPrototypeOf(prototype, new Proxy({}, {
    get(target, name) {
      if (typeof name === 'symbol' || name in target || name === 'toJSON' || name === 'then') return target[name]
      unknownOperation = { name: name.slice(0, 100), known }
      refuse(owner + ' has no operation "' + unknownOperation.name + '" in this lab')
    },
  })))
}
globalThis.sc = freeze(new SparkContext())
`

/** Applies one of the program's functions to the items of a whole partition. */
const TASK_SCRIPT = `
// copyJson is slow, because it tracks the path for its messages. Most records are short arrays and do not need it.
const copyArrays = (value, depth) => {
  if (typeof value === 'string' || (typeof value === 'number' && value - value === 0)) return value
  if (depth === 0 || !isArray(value)) return undefined
  const copy = []
  for (let i = 0; i < value.length; i++) if ((copy[i] = copyArrays(value[i], depth - 1)) === undefined) return undefined
  return copy
}
const copyRecord = (value) => copyArrays(value, 4) ?? (RDD.isRdd(value) ? refuse('A record cannot be an RDD') : copyJson(value, 'record'))

const appliers = {
  map: (f, records) => records.map((record) => copyRecord(f(record))),
  test: (f, records) => records.map((record) => (f(record) ? 1 : 0)),
  fold: (f, groups) => groups.map((group) => copyRecord(group.reduce((a, b) => f(a, b)))),
  flatMap(f, records) {
    const output = []
    for (let i = 0; i < records.length; i++) {
      const items = f(records[i])
      if (!isArray(items)) refuse('The result must be an array', 'Use map to return one record.')
      for (let j = 0; j < items.length; j++) output.push(copyRecord(items[j]))
    }
    return output
  },
}
`

/**
 * JavaScript source whose value is a function. Given `requestInterrupt`, it returns the entry point into the sandbox,
 * which takes the name of an operation, its arguments as JSON and, for 'rethrow', an exception. It returns JSON.
 */
export const SPARK_SETUP_SCRIPT = `'use strict'
;((requestInterrupt) => {
const LIMITS = ${JSON.stringify(SPARK_PROGRAM_LIMITS)}
// The program's top-level variables may hide globals.
const { Array, Error, JSON, Number, Object, Reflect, String, isFinite } = globalThis
let unknownOperation
const failureDetails = () => ({ unknownOperation })
${SANDBOX_FAILURE_SCRIPT}${SANDBOX_FREEZE_SCRIPT}${SANDBOX_JSON_SCRIPT}${TASK_SCRIPT}${DRIVER_SCRIPT}
const REPEATABLE = 'A lost partition is recomputed, so the program must give the same records every time.'
deny(Math, ['random'], REPEATABLE, 'Math.')
deny(globalThis, ['Date', 'performance'], REPEATABLE)
deny(globalThis, ['console'], 'The lab shows the result of every action, such as rdd.collect().')
deny(globalThis, ['setTimeout', 'Promise', 'Proxy', 'fetch', 'require'])
// The built-in objects are frozen, because this script calls them. The global object is not, because it holds the
// program's functions.
const builtIns = Reflect.ownKeys(globalThis).map((name) => Object.getOwnPropertyDescriptor(globalThis, name).value)
freezeDeeply([...builtIns.filter((value) => value !== globalThis), getPrototypeOf([].values())])

const operations = {
  start(earlierResults) {
    results = earlierResults
    return {}
  },
  rethrow(_, error) {
    throw error
  },
  describe: () => ({ calls, action }),
  apply([mode, rdd, items]) {
    isInTask = true
    return appliers[mode](rdd === null ? actionFunction : functions[rdd], items)
  },
}

return (operation, json, value) => {
  try {
    const reply = stringify(operations[operation](parse(json), value))
    if (reply.length > LIMITS.charactersPerPartition) refuse('The records are larger than ' + LIMITS.charactersPerPartition + ' characters of JSON')
    return earlyReply ?? reply
  } catch (error) {
    return earlyReply ?? formatThrown(error)
  }
}
})`
