import { pairsIn } from './pairs.ts'
import type { Pair, Partition } from './state.ts'
import { taskNoun, taskNumber } from './taskNames.ts'
import { shownValue, toText } from './text.ts'

/** The maximum number of pairs in a message capsule or a sentence. */
const SHOWN = 3

/** A pair as the page writes it: `("rose", 1)`. */
export const formatPair = (key: string, value: string | number) => `("${key}", ${value})`

/** The longest list of pairs, in characters, that a sentence spells out beside other clauses. */
const MAX_BRIEF_LENGTH = 26

/** The first three pairs of a partition: `("a", 3), ("is", 2)`. */
export function pairsText({ data, records }: Pick<Partition, 'data' | 'records'>): string {
  if (records === 0) return 'no pairs'
  const lines = data.split('\n', SHOWN).filter((line) => line !== '')
  const shown = pairsIn(`${lines.join('\n')}\n`).map(([key, value]) => formatPair(toText(key), shownValue(value)))
  return records > SHOWN ? `${shown.join(', ')} and ${records - SHOWN} more` : shown.join(', ')
}

/** Pairs as map emits them: `("a", 1), ("rose", 1), ("is", 1) and 5 more`. */
export function emittedText(pairs: readonly Pair[]): string {
  const shown = pairs.slice(0, SHOWN).map(([key, value]) => formatPair(toText(key), shownValue(value)))
  return `${shown.join(', ')}${pairs.length > SHOWN ? ` and ${pairs.length - SHOWN} more` : ''}`
}

/** Lists the pairs if the text is short, and otherwise gives their number. Used inside longer sentences. */
export function briefly(piece: Pick<Partition, 'data' | 'records'>): string {
  const text = pairsText(piece)
  return text.length > MAX_BRIEF_LENGTH ? counted(piece.records, 'pair') : text
}

/** "map tasks 0 and 2", "map task 1 and reducer 0". */
export function formatTasks(ids: readonly string[], shown = 3): string {
  return [...new Set(ids.map(taskNoun))]
    .map((noun) => {
      const numbers = ids.filter((id) => taskNoun(id) === noun).map(taskNumber)
      return `${noun}${numbers.length === 1 ? '' : 's'} ${listed(numbers, shown)}`
    })
    .join(' and ')
}

/** "1 pair", "3 pairs". */
export function counted(count: number, what: string, many = `${what}s`): string {
  return `${count} ${count === 1 ? what : many}`
}

/** "m0", "m0 and m2", "m0, m1, m2 and 4 more". */
export function listed(names: readonly string[], shown = 3): string {
  if (names.length > shown) return `${names.slice(0, shown).join(', ')} and ${names.length - shown} more`
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`
}
