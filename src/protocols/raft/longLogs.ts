/**
 * Logs are immutable lists, so every append creates a new list. To avoid reading a long log again after each append,
 * this module caches which lists are prefixes of the same longer log. The cache affects only speed, never a result.
 */
import { asReadTrackedList } from '../../engine/causes/readTracking.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { RaftAppliedEntry, RaftLogEntry } from './state.ts'

type LogItem = RaftLogEntry | RaftAppliedEntry

/**
 * The longest known version of a log. Its shorter versions are prefixes of `items`, so they can share the cached data.
 */
interface Sequence {
  readonly items: LogItem[]
  /** The positions of the configuration entries, in ascending order. */
  readonly configurations: number[]
  /** For each other sequence, the number of leading entries that are known to be equal in both. */
  readonly equalEntries: WeakMap<Sequence, number>
  /**
   * The most recently created prefixes of `items`. Servers with equal logs share one list, which saves most of a
   * recording's memory.
   */
  recentLists: (readonly LogItem[])[]
}

/** Nothing is cached for a shorter log, because reading it again is cheaper. */
const MIN_LONG_LOG_LENGTH = 128
const MAX_RECENT_LISTS = 8

const sequenceByList = new WeakMap<readonly LogItem[], Sequence>()
/**
 * An index of the known long logs, by their entry at position `MIN_LONG_LOG_LENGTH - 1`. A new list is compared only
 * with the logs that have the same entry at that position.
 */
const sequencesByEntry = new WeakMap<RaftLogEntry, Sequence[]>()

export const isSameLogEntry = (a: RaftLogEntry | undefined, b: RaftLogEntry | undefined): boolean =>
  a === b || (a?.term === b?.term && areEqualAsJson(a, b))

const entryOf = (item: LogItem | undefined): RaftLogEntry | undefined => (item && 'entry' in item ? item.entry : item)

/** A list that is not frozen may still change, so nothing is remembered about it. */
const isLong = (list: readonly LogItem[]) => list.length >= MIN_LONG_LOG_LENGTH && Object.isFrozen(list)

/**
 * The "Why?" feature reruns a handler and lists everything that the handler reads as a possible cause. A loop over a
 * long log would list every entry. To avoid that, this function returns a view of the log that reports only a read of
 * its length. It returns undefined for a short log, or if "Why?" is not running.
 */
const trackedLongLog = <T extends LogItem>(list: readonly T[]) =>
  list.length >= MIN_LONG_LOG_LENGTH ? asReadTrackedList(list) : undefined

const withoutTracking = <T extends LogItem>(list: readonly T[]): readonly T[] => trackedLongLog(list)?.items ?? list

/** Whether `added` matches the sequence's items from position `start` on. Items past its end always match. */
const agreesWith = ({ items }: Sequence, start: number, added: readonly LogItem[]) =>
  added.every((item, i) => start + i >= items.length || areEqualAsJson(items[start + i], item))

function extend({ items, configurations }: Sequence, start: number, added: readonly LogItem[]): void {
  for (const item of added.slice(items.length - start)) {
    if (entryOf(item)?.command.do === 'configure') configurations.push(items.length)
    items.push(item)
  }
}

function sequenceOf(list: readonly LogItem[]): Sequence {
  let sequence = sequenceByList.get(list)
  if (sequence !== undefined) return sequence
  const entry = entryOf(list[MIN_LONG_LOG_LENGTH - 1]) as RaftLogEntry
  const candidates = sequencesByEntry.get(entry) ?? []
  sequence = candidates.find((candidate) => agreesWith(candidate, 0, list))
  if (sequence === undefined) {
    sequence = { items: [], configurations: [], equalEntries: new WeakMap(), recentLists: [] }
    sequencesByEntry.set(entry, [sequence, ...candidates].slice(0, MAX_RECENT_LISTS))
  }
  extend(sequence, 0, list)
  sequenceByList.set(list, sequence)
  return sequence
}

/** Returns a frozen list of the items of `list`, followed by `added`. */
export function concatLogs<T extends LogItem>(list: readonly T[], added: readonly T[]): readonly T[] {
  const tracked = trackedLongLog(list)
  if (tracked !== undefined) return tracked.concat(added)
  const sequence = isLong(list) ? sequenceOf(list) : undefined
  if (sequence === undefined || !agreesWith(sequence, list.length, added)) return Object.freeze([...list, ...added])
  const length = list.length + added.length
  let result = sequence.recentLists.find((recent) => recent.length === length)
  if (result === undefined) {
    extend(sequence, list.length, added)
    result = Object.freeze(sequence.items.slice(0, length))
    sequence.recentLists = [result, ...sequence.recentLists].slice(0, MAX_RECENT_LISTS)
    sequenceByList.set(result, sequence)
  }
  return result as readonly T[]
}

/** Returns the items from position `start` up to, but not including, position `end`. */
export function sliceLog<T extends LogItem>(list: readonly T[], start: number, end: number): T[] {
  // Slice the sequence's unfrozen copy of a long log, because `slice` is slow on a frozen array in V8.
  const items = isLong(list) ? (sequenceOf(list).items as T[]) : list
  return items.slice(start, end < 0 ? Math.max(0, list.length + end) : Math.min(end, list.length))
}

/** Returns the number of leading entries that are equal in both lists. */
export function commonLogPrefixLength(oneLog: readonly LogItem[], otherLog: readonly LogItem[]): number {
  const [a, b] = [withoutTracking(oneLog), withoutTracking(otherLog)]
  const shorter = Math.min(a.length, b.length)
  const [first, second] = isLong(a) && isLong(b) ? [sequenceOf(a), sequenceOf(b)] : []
  if (first !== undefined && first === second) return shorter
  let length = (second && first?.equalEntries.get(second)) ?? 0
  while (length < shorter && isSameLogEntry(entryOf(a[length]), entryOf(b[length]))) length++
  if (second !== undefined) first?.equalEntries.set(second, length)
  return Math.min(length, shorter)
}

/** Returns the position of the last configuration entry among the first `length` entries, or -1. */
export function findLastConfigurationEntry(entries: readonly RaftLogEntry[], length: number): number {
  const log = withoutTracking(entries)
  if (isLong(log))
    return sequenceOf(log).configurations.findLast((position) => position < Math.min(length, log.length)) ?? -1
  let position = length - 1
  while (position >= 0 && log[position]?.command.do !== 'configure') position--
  return Math.max(position, -1)
}
