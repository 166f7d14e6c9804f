import type { MapInputMode, UserJobFunctions } from '../state.ts'

/** An example job that users can start from, written as a user would write it. */
export interface ExampleJob {
  readonly id: string
  readonly title: string
  /** The map function for each kind of input: lines of text, or pairs. */
  readonly map: Readonly<Record<'words' | 'pairs', string>>
  readonly combine: string
  readonly reduce: string
}

const sum = '(key, values) => values.reduce((sum, value) => sum + value, 0)'

const union = `(word, places) =>
  // What a combiner has put together is a list.
  [...new Set(places.flat())].sort()`

const mean = '(key, values) => values.reduce((sum, value) => sum + value, 0) / values.length'

const numbers = `(file, line) => {
  // A line such as "monday 12".
  const [key, value] = line.trim().split(/\\s+/)
  return Number.isFinite(Number(value)) ? [[key, Number(value)]] : []
}`

export const EXAMPLE_JOBS: readonly ExampleJob[] = [
  {
    id: 'wordcount',
    title: 'Word count',
    map: {
      words: `(file, line) => {
  const words = line.match(/[^ \\t\\r\\f]+/g) ?? []
  return words.map((word) => [word, 1])
}`,
      pairs: '(key, value) => [[key, value]]',
    },
    combine: sum,
    reduce: sum,
  },
  {
    id: 'index',
    title: 'Inverted index',
    map: {
      words: `(file, line) => {
  const words = line.match(/\\S+/g) ?? []
  return words.map((word) => [word, file])
}`,
      pairs: '(key, value) => [[value, key]]',
    },
    combine: union,
    reduce: union,
  },
  {
    id: 'grep',
    title: 'Grep',
    map: {
      words: `(file, line) =>
  /rose/i.test(line) ? [[line.replaceAll('\\t', ' '), 1]] : []`,
      pairs: '(key, value) => (/a/i.test(key) ? [[key, value]] : [])',
    },
    combine: sum,
    reduce: sum,
  },
  {
    id: 'average',
    title: 'Average per key',
    map: {
      words: `(file, line) => {
  // A line such as "monday 12"; the 1 counts the value.
  const [key, value] = line.trim().split(/\\s+/)
  return Number.isFinite(Number(value)) ? [[key, [Number(value), 1]]] : []
}`,
      pairs: '(key, value) => [[key, [value, 1]]]',
    },
    combine: `(key, parts) => [
  parts.reduce((all, [sum]) => all + sum, 0),
  parts.reduce((all, [, count]) => all + count, 0),
]`,
    reduce: `(key, parts) => {
  const sum = parts.reduce((all, [sum]) => all + sum, 0)
  const count = parts.reduce((all, [, count]) => all + count, 0)
  return sum / count
}`,
  },
  {
    id: 'means',
    title: 'Average of averages',
    map: { words: numbers, pairs: '(key, value) => [[key, value]]' },
    combine: mean,
    reduce: mean,
  },
]

/** Returns the functions of an example job for the given kind of input. */
export function exampleJobFunctions(
  { map, combine, reduce }: ExampleJob,
  mode: MapInputMode,
): Required<Pick<UserJobFunctions, 'map' | 'combine' | 'reduce'>> {
  return { map: map[mode === 'pairs' ? 'pairs' : 'words'], combine, reduce }
}
