// Evaluates a Spark program over plain arrays, without partitions, stages or executors. It imports nothing from src.
import { compileFunction } from 'node:vm'

type Pair = [key: unknown, value: unknown]

export interface ExpectedActionResult {
  readonly action: 'collect' | 'count' | 'reduce' | 'take'
  readonly value: unknown
  /** All records of the RDD. After a shuffle, `take` may return any of them. */
  readonly records: readonly unknown[]
  /** Whether Spark defines the order of the records. A shuffle makes the order undefined. */
  readonly isOrdered: boolean
}

function groupByKey(records: readonly unknown[]): [unknown, unknown[]][] {
  const groups = new Map<string, [unknown, unknown[]]>()
  for (const [key, value] of records as Pair[]) {
    const group = groups.get(JSON.stringify(key)) ?? [key, []]
    group[1].push(value)
    groups.set(JSON.stringify(key), group)
  }
  return [...groups.values()]
}

function createArrayRdd(records: readonly unknown[], isOrdered: boolean, results: ExpectedActionResult[]) {
  const pairs = records as Pair[]
  const narrow = (next: readonly unknown[]) => createArrayRdd(next, isOrdered, results)
  const shuffled = (next: readonly unknown[]) => createArrayRdd(next, false, results)
  const report = (action: ExpectedActionResult['action'], value: unknown) => {
    results.push({ action, value, records, isOrdered })
    return value
  }
  const rdd = {
    records,
    isOrdered,
    map: (f) => narrow(records.map((record) => f(record))),
    flatMap: (f) => narrow(records.flatMap((record) => f(record))),
    filter: (f) => narrow(records.filter((record) => f(record))),
    mapValues: (f) => narrow(pairs.map(([key, value]) => [key, f(value)])),
    keys: () => narrow(pairs.map(([key]) => key)),
    values: () => narrow(pairs.map(([, value]) => value)),
    union: (other) => createArrayRdd([...records, ...other.records], isOrdered && other.isOrdered, results),
    distinct: () => shuffled(groupByKey(records.map((record) => [record, null])).map(([record]) => record)),
    groupByKey: () => shuffled(groupByKey(records)),
    reduceByKey: (f) => shuffled(groupByKey(records).map(([key, values]) => [key, values.reduce((a, b) => f(a, b))])),
    join: (other) =>
      shuffled(
        pairs.flatMap(([key, left]) =>
          (other.records as Pair[])
            .filter(([otherKey]) => JSON.stringify(otherKey) === JSON.stringify(key))
            .map(([, right]) => [key, [left, right]]),
        ),
      ),
    partitionBy: () => shuffled(records),
    cache: () => rdd,
    collect: () => report('collect', records),
    count: () => report('count', records.length),
    reduce: (f) =>
      report(
        'reduce',
        records.reduce((a, b) => f(a, b)),
      ),
    take: (count: number) => report('take', records.slice(0, count)),
  }
  return rdd
}

/** Returns the result of each action. Throws if the program reduces an empty RDD. `text` is the input file. */
export function evaluateDirectly(program: string, text: string): ExpectedActionResult[] {
  const results: ExpectedActionResult[] = []
  const lines = text.split('\n')
  if (lines.at(-1) === '') lines.pop()
  const sc = {
    textFile: () => createArrayRdd(lines, true, results),
    parallelize: (records: readonly unknown[]) => createArrayRdd(records, true, results),
  }
  compileFunction(program, ['sc'])(sc)
  return results
}

/** Whether a correct Spark may return `actual` for the action. */
export function isAllowedResult({ action, value, records, isOrdered }: ExpectedActionResult, actual: unknown): boolean {
  if (isOrdered || action === 'count' || action === 'reduce') return JSON.stringify(actual) === JSON.stringify(value)
  if (!Array.isArray(actual) || actual.length !== (value as unknown[]).length) return false
  const remaining = records.map((record) => JSON.stringify(record))
  return actual.every((record) => {
    const index = remaining.indexOf(JSON.stringify(record))
    if (index >= 0) remaining.splice(index, 1)
    return index >= 0
  })
}
