/** Defines `sc` and the RDDs. A transformation only records its call: lineage.ts derives everything else. */
export const SPARK_DRIVER_SCRIPT = `
// A combiner merges the values of one key within a partition. The function of the same RDD then merges these results.
const [calls, functions, combiners, outputPaths, storageLevels] = [[], [], [], [], []]
// The methods that the program has read but not called yet, as in "const n = rdd.count".
const uncalled = []
let results, action, actionFunction
let [finishedActions, unpersistCount, isInTask] = [0, 0, false]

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
const checkPartitions = (partitions) => {
  if (partitions !== undefined && !(Number.isInteger(partitions) && partitions >= 1 && partitions <= LIMITS.partitionsPerRdd))
    refuse('The number of partitions must be a whole number from 1 to ' + LIMITS.partitionsPerRdd)
}
const checkFlag = (operation, name, value, example) => {
  if (value !== undefined && typeof value !== 'boolean') refuse('The argument ' + name + ' of ' + operation + ' must be true or false', 'For example: ' + operation + '(' + example + ')')
  return value
}
const checkCount = (operation, count) =>
  Number.isInteger(count) && count >= 0 ? count : refuse(operation + ' needs a number of records', 'For example: ' + operation + '(3)')
const checkPath = (operation, path, noun, example) => {
  if (typeof path !== 'string' || path.length > LIMITS.pathCharacters) refuse(operation + ' needs a ' + noun + ' name', 'For example: ' + example)
}
const transform = (operation, parents, { partitions, apply, combine, ...details } = {}) => {
  begin(operation)
  if (!parents.every(RDD.isRdd)) refuse(operation + ' needs another RDD')
  checkPartitions(partitions)
  if (calls.length === LIMITS.rdds) refuse('The program creates more than ' + LIMITS.rdds + ' RDDs', 'Use fewer iterations.')
  calls.push({ operation, parents: parents.map(RDD.idOf), partitions, ...details, isCached: false, stack: new Error().stack.slice(0, 500) })
  functions.push(apply)
  combiners.push(combine)
  for (const parent of parents) calls[RDD.idOf(parent)].isUsed = true
  return freeze(new RDD(calls.length - 1))
}
const act = (operation, rdd, { apply, ...details } = {}) => {
  begin(operation)
  calls[RDD.idOf(rdd)].isUsed = true
  if (finishedActions < results.length) return results[finishedActions++]
  if (finishedActions === LIMITS.actions) refuse('The program runs more than ' + LIMITS.actions + ' actions')
  action = { operation, rdd: RDD.idOf(rdd), ...details, stack: new Error().stack.slice(0, 500) }
  actionFunction = apply
  pause()
}
// A sort first runs a job that samples the keys. Its result is the upper bound of each key range but the last.
const sort = (operation, rdd, apply, ascending, partitions) => {
  const isDescending = checkFlag(operation, 'ascending', ascending, (apply ? 'f, ' : '') + 'false, 2') === false
  checkPartitions(partitions)
  const bounds = act(operation, rdd, { apply, sortPreparation: 'sample', sortPartitions: partitions })
  const first = calls.findIndex((call) => call.isDescending === isDescending && stringify(call.bounds) === stringify(bounds))
  return transform(operation, [rdd], { apply, bounds, isDescending, partitionFunction: first < 0 ? calls.length : first })
}
const takeSorted = (operation, rdd, count, f) =>
  act(operation, rdd, { count: checkCount(operation, count), apply: f === undefined ? (x) => x : checkFunction(operation, f, '3, ([key, value]) => value') })
const countBy = (operation, rdd) => act(operation, transform(operation, [rdd], { isInternal: true }))
const STORAGE_LEVELS = ['MEMORY_ONLY', 'MEMORY_ONLY_SER', 'MEMORY_AND_DISK', 'MEMORY_AND_DISK_SER', 'DISK_ONLY']
globalThis.StorageLevel = freeze(Object.fromEntries(STORAGE_LEVELS.map((level) => [level, level])))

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
  union(other) { return transform('union', [this, other]) }
  distinct(partitions) { return transform('distinct', [this], { partitions }) }
  groupByKey(partitions) { return transform('groupByKey', [this], { partitions }) }
  reduceByKey(f, partitions) { return transform('reduceByKey', [this], { partitions, apply: checkFunction('reduceByKey', f, '(a, b) => a + b') }) }
  join(other, partitions) { return transform('join', [this, other], { partitions }) }
  partitionBy(partitions, f) {
    if (f === undefined) return transform('partitionBy', [this], { partitions: partitions ?? 0 })
    checkFunction('partitionBy', f, '2, (key) => key.length')
    // Two partitioners are equal only if they have the same function.
    const first = calls.findIndex((call, id) => call.operation === 'partitionBy' && functions[id] === f)
    return transform('partitionBy', [this], { partitions: partitions ?? 0, apply: f, partitionFunction: first < 0 ? calls.length : first })
  }
  mapPartitions(f, preservesPartitioning) {
    checkFunction('mapPartitions', f, '(records) => [records.length]')
    return transform('mapPartitions', [this], { apply: f, keepsPartitioner: checkFlag('mapPartitions', 'preservesPartitioning', preservesPartitioning, 'f, true') })
  }
  repartition(partitions) { return transform('repartition', [this], { partitions: partitions ?? 0, isShuffled: true }) }
  coalesce(partitions, shuffle) { return transform('coalesce', [this], { partitions: partitions ?? 0, isShuffled: checkFlag('coalesce', 'shuffle', shuffle, '2, true') }) }
  sortByKey(ascending, partitions) { return sort('sortByKey', this, undefined, ascending, partitions) }
  sortBy(f, ascending, partitions) { return sort('sortBy', this, checkFunction('sortBy', f, '([key, value]) => value'), ascending, partitions) }
  aggregateByKey(zero, add, merge, partitions) {
    for (const f of [add, merge]) checkFunction('aggregateByKey', f, '0, (sum, value) => sum + value, (a, b) => a + b')
    // Each key gets its own copy of the initial value, because the function may change it.
    const json = stringify(copyRecord(zero))
    return transform('aggregateByKey', [this], { partitions, apply: merge, combine: (values) => values.reduce((a, b) => add(a, b), parse(json)) })
  }
  combineByKey(create, add, merge, partitions) {
    for (const f of [create, add, merge]) checkFunction('combineByKey', f, '(value) => [value], (list, value) => [...list, value], (a, b) => a.concat(b)')
    return transform('combineByKey', [this], { partitions, apply: merge, combine: (values) => values.slice(1).reduce((a, b) => add(a, b), create(values[0])) })
  }
  cogroup(other, partitions) { return transform('cogroup', [this, other], { partitions }) }
  leftOuterJoin(other, partitions) { return transform('leftOuterJoin', [this, other], { partitions }) }
  rightOuterJoin(other, partitions) { return transform('rightOuterJoin', [this, other], { partitions }) }
  fullOuterJoin(other, partitions) { return transform('fullOuterJoin', [this, other], { partitions }) }
  #store(level) {
    begin('cache')
    if (calls[this.#id].isCached && storageLevels[this.#id] !== level)
      refuse('Spark cannot change the storage level of an RDD that has one', 'Call unpersist() first.')
    storageLevels[this.#id] = level
    calls[this.#id].isCached = true
    return this
  }
  cache() { return this.#store('MEMORY_ONLY') }
  persist(level) {
    if (arguments.length > 0 && !STORAGE_LEVELS.includes(level))
      refuse('persist does not support this storage level', 'Write persist(), or use one of these fields of StorageLevel: ' + STORAGE_LEVELS.join(', ') + '.')
    return this.#store(level ?? 'MEMORY_ONLY')
  }
  unpersist() {
    begin('unpersist')
    const call = calls[this.#id]
    if (!call.isCached) return this
    if (++unpersistCount > LIMITS.rdds) refuse('The program calls unpersist more than ' + LIMITS.rdds + ' times', 'Use fewer iterations.')
    call.isCached = false
    ;(call.unpersistCalls ??= []).push({ rddCount: calls.length, stack: new Error().stack.slice(0, 500) })
    return this
  }
  collect() { return act('collect', this) }
  count() { return act('count', this) }
  reduce(f) { return act('reduce', this, { apply: checkFunction('reduce', f, '(a, b) => a + b') }) }
  take(count) { return act('take', this, { count: checkCount('take', count) }) }
  first() { return act('first', this, { count: 1 }) }
  top(count, f) { return takeSorted('top', this, count, f) }
  takeOrdered(count, f) { return takeSorted('takeOrdered', this, count, f) }
  countByKey() { return countBy('countByKey', this) }
  countByValue() { return countBy('countByValue', this) }
  sum() { return act('sum', this) }
  foreach(f) { act('foreach', this, { apply: checkFunction('foreach', f, '(x) => {}'), returnsNothing: true }) }
  saveAsTextFile(path) {
    checkPath('saveAsTextFile', path || undefined, 'folder', "saveAsTextFile('output')")
    const outputPath = path.replace(/\\/+$/, '')
    if (outputPaths.includes(outputPath)) refuse('The output folder ' + stringify(outputPath) + ' already exists', 'Spark never overwrites a folder, so choose another name.')
    outputPaths.push(outputPath)
    act('saveAsTextFile', this, { outputPath, returnsNothing: true })
  }
}
class Broadcast {
  value
}
class SparkContext {
  textFile(file, partitions) {
    checkPath('textFile', file, 'file', "sc.textFile('input.txt')")
    if (outputPaths.some((folder) => (file + '/').startsWith(folder + '/')))
      refuse('textFile cannot read the output of saveAsTextFile in Clusterscope', 'Use the RDD that the program saved instead.')
    return transform('textFile', [], { file, partitions })
  }
  parallelize(records, partitions) {
    if (!isArray(records)) refuse('parallelize needs an array', 'For example: sc.parallelize([1, 2, 3])')
    return transform('parallelize', [], { records: Array.from(records, copyRecord), partitions })
  }
  broadcast(value) {
    if (RDD.isRdd(value)) refuse('An RDD cannot be broadcast', 'Broadcast its records instead: sc.broadcast(rdd.collect()).')
    return freeze(Object.assign(new Broadcast(), { value }))
  }
}

const EXTRA_ARGUMENT_ADVICE = {
  __proto__: null,
  union: 'To combine three RDDs, write a.union(b).union(c).',
  count: 'To count only some records, call filter first.',
  reduce: 'Unlike the reduce of an array, it has no initial value.',
  groupByKey: 'To use a partition function, write partitionBy(n, f).groupByKey().',
  reduceByKey: 'To use a partition function, call partitionBy(n, f) first.',
  textFile: 'To read several files, separate their names with commas in one string.',
}
const guardMethod = (prototype, name) => {
  const method = prototype[name]
  const guarded = function (...inputs) {
    const index = uncalled.findLastIndex((read) => read.name === name)
    if (index >= 0) uncalled.splice(index, 1)
    if (inputs.length > method.length)
      refuse(name + ' takes ' + ['no arguments', 'only one argument', 'at most two arguments', 'at most three arguments', 'at most four arguments'][method.length] + ' in Clusterscope', EXTRA_ARGUMENT_ADVICE[name])
    return Reflect.apply(method, this, inputs)
  }
  Object.defineProperty(prototype, name, {
    get() {
      if (isInTask) begin(name)
      uncalled.push({ name, stack: new Error().stack })
      return guarded
    },
  })
}

// A name that the class lacks is looked up in its parent, which is a proxy.
for (const [{ prototype }, owner] of [[RDD, 'An RDD'], [SparkContext, 'sc'], [Broadcast, 'A broadcast variable']]) {
  delete prototype.constructor
  const known = Object.getOwnPropertyNames(prototype)
  for (const name of known) guardMethod(prototype, name)
  freeze(Object.setPrototypeOf(prototype, new Proxy({}, {
    get(target, name) {
      if (typeof name === 'symbol' || name in target || name === 'toJSON' || name === 'then') return target[name]
      if (known.length === 0) refuse(owner + ' has only the field value in Clusterscope', 'Read its data as variable.value.')
      unknownOperation = { name: name.slice(0, 100), known }
      refuse(owner + ' has no operation "' + unknownOperation.name + '" in Clusterscope')
    },
  })))
}
globalThis.sc = freeze(new SparkContext())
`
