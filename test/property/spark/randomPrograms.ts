import * as fc from 'fast-check'
import { evaluateDirectly } from './directEvaluation.ts'

/** Joins multiply records and unions add up partitions, so both need a limit. */
const MAX_RECORDS = 60
const MAX_UNIONS = 2

const keys = fc.constantFrom<number | string>(-1, 0, 1, 2, 7, 'a', 'b', 'é')
const pairLists = fc.array(fc.tuple(keys, fc.integer({ min: 0, max: 4 })), { maxLength: 10, size: 'max' })
const partitionCounts = fc.constantFrom(2, 2, 3, 3, 1, 4)

interface Operands {
  /** The variable of another RDD. */
  readonly other: string
  readonly partitions: number
  /** The optional partition count of a shuffle, as source code. */
  readonly optional: string
}

const outerJoin =
  (side: string) =>
  ({ other, optional }: Operands) =>
    `${side}OuterJoin(${other}, ${optional}).mapValues(([a, b]) => (3 * (a ?? 5) + (b ?? 7)) % 11)`

// Each transformation turns pairs with integer values into such pairs, so any two can be combined. No function depends
// on the order of records.
const TRANSFORMATIONS: Readonly<Record<string, (operands: Operands) => string>> = {
  map: () => 'map(([k, v]) => [v % 3, v + String(k).length])',
  flatMap: () => 'flatMap(([k, v]) => v % 3 === 0 ? [] : [[k, v], [v % 2, 1]])',
  filter: () => 'filter(([k, v]) => v % 4 !== 1)',
  mapValues: () => 'mapValues((v) => (2 * v + 1) % 11)',
  keys: () => 'keys().map((k) => [k, 1])',
  values: () => "values().map((v) => ['k' + v % 3, v])",
  union: ({ other }) => `union(${other})`,
  distinct: ({ optional }) => `distinct(${optional})`,
  groupByKey: ({ optional }) => `groupByKey(${optional}).mapValues((vs) => vs.length + Math.max(...vs))`,
  reduceByKey: ({ optional }) => `reduceByKey((a, b) => a + b${optional && `, ${optional}`})`,
  join: ({ other, optional }) => `join(${other}${optional && `, ${optional}`}).mapValues(([a, b]) => (3 * a + b) % 11)`,
  partitionBy: ({ partitions }) => `partitionBy(${partitions})`,
  mapPartitions: () => 'mapPartitions((pairs) => pairs.map(([k, v]) => [k, v % 2]), true)',
  coalesce: ({ partitions }) => `coalesce(${partitions})`,
  repartition: ({ partitions }) => `repartition(${partitions})`,
  sortBy: ({ optional }) => `sortBy((pair) => JSON.stringify(pair), false, ${optional})`,
  // Later operations may put any key into the ranges of sortByKey, so `map` removes its partitioner.
  sortByKey: ({ optional }) =>
    `map(([k, v]) => [JSON.stringify([k, v]), v]).sortByKey(true, ${optional}).reduceByKey((a, b) => a + b).map(([k, v]) => [JSON.parse(k)[0], v])`,
  aggregateByKey: ({ optional }) => `aggregateByKey(0, (sum, v) => sum + 2 * v, (a, b) => a + b, ${optional})`,
  combineByKey: ({ optional }) => `combineByKey((v) => v + 1, (sum, v) => sum + v + 1, (a, b) => a + b, ${optional})`,
  cogroup: ({ other, optional }) => `cogroup(${other}, ${optional}).mapValues(([a, b]) => 3 * a.length + b.length)`,
  leftOuterJoin: outerJoin('left'),
  rightOuterJoin: outerJoin('right'),
  fullOuterJoin: outerJoin('full'),
}

const ACTIONS: Readonly<Record<string, (operands: Operands) => string>> = {
  collect: () => 'collect()',
  count: () => 'count()',
  reduce: () => 'values().reduce((a, b) => a + b)',
  take: ({ partitions }) => `take(${partitions})`,
  first: () => 'first()',
  top: ({ partitions }) => `values().top(${partitions})`,
  takeOrdered: ({ partitions }) => `takeOrdered(${partitions}, (pair) => JSON.stringify(pair))`,
  countByKey: () => 'countByKey()',
  countByValue: () => 'values().countByValue()',
  sum: () => 'values().sum()',
  foreach: () => 'foreach(() => {})',
  saveAsTextFile: () => "saveAsTextFile('out' + saves++)",
}

const statements = fc.record({
  kind: fc.constantFrom(
    ...Object.keys(TRANSFORMATIONS),
    ...Object.keys(ACTIONS),
    'join',
    'cache',
    'persist',
    'unpersist',
    'unpersist',
    'useCount',
  ),
  /** 0 is the newest RDD. Small distances give deep lineages. */
  distance: fc.constantFrom(0, 0, 0, 1, 2, 5),
  otherDistance: fc.nat({ max: 5 }),
  partitions: partitionCounts,
  hasPartitionCount: fc.boolean(),
  isCached: fc.constantFrom(false, false, true),
})

export interface RandomProgram {
  readonly program: string
  /** The text of the input file. */
  readonly text: string
}

function isSmallAndValid(program: string, text: string): boolean {
  if (program.split('.union(').length > MAX_UNIONS + 1) return false
  try {
    return evaluateDirectly(program, text).every(({ records }) => records.length <= MAX_RECORDS)
  } catch (error) {
    if (error instanceof TypeError && error.message.includes('empty array')) return false
    throw error
  }
}

/** Programs that use all operations. Each program reads a file and a list, and ends with `collect`. */
export const randomSparkPrograms: fc.Arbitrary<RandomProgram> = fc
  .record({
    file: pairLists,
    list: pairLists,
    counts: fc.tuple(partitionCounts, partitionCounts),
    steps: fc.array(statements, { minLength: 1, maxLength: 12, size: 'max' }),
  })
  .map(({ file, list, counts, steps }) => {
    const text = [['a', 1], ...file].map((pair) => `${JSON.stringify(pair)}\n`).join('')
    const lines = [
      'let saves = 0',
      `const r0 = sc.parallelize(${JSON.stringify(list)}, ${counts[0]})`,
      `const r1 = sc.textFile('input.txt', ${counts[1]}).map((line) => JSON.parse(line))`,
    ]
    let newest = 1
    for (const { kind, distance, otherDistance, partitions, hasPartitionCount, isCached } of steps) {
      const [rdd, other] = [distance, otherDistance].map((back) => `r${Math.max(0, newest - back)}`)
      const operands = { other, partitions, optional: hasPartitionCount ? String(partitions) : '' }
      const next = `r${newest + 1}`
      let line = `${rdd}.${kind}()`
      if (kind in ACTIONS) line = `${rdd}.${ACTIONS[kind](operands)}`
      if (kind in TRANSFORMATIONS) {
        line = `const ${next} = ${rdd}.${TRANSFORMATIONS[kind](operands)}${isCached ? '.cache()' : ''}`
      }
      if (kind === 'useCount') {
        line = `const n${newest} = sc.broadcast(${other}.count())\nconst ${next} = ${rdd}.mapValues((v) => v + n${newest}.value)`
      }
      const createsRdd = line.startsWith('const')
      if (!isSmallAndValid([...lines, line, createsRdd ? `${next}.count()` : ''].join('\n'), text)) continue
      lines.push(line)
      if (createsRdd) newest++
    }
    return { program: [...lines, `r${newest}.collect()`].join('\n'), text }
  })
