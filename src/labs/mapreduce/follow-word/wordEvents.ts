import type { Address } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { encodeUtf8, pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { parsePairs, payloadSizeOfPair } from '../../../protocols/mapreduce/data/pairs.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  type ByteString,
  type MapAttempt,
  type MapReduceState,
  nameOfOutputFile,
  type ReduceAttempt,
  type ValueOfPair,
} from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'
import { emittedValuesForKey } from '../model/emittedPairs.ts'

/** The phase in which a step processes a word. */
export type FollowedWordEventKind = 'map' | 'combine' | 'shuffle' | 'reduce' | 'output'

/** A step that affects the followed word. */
export interface FollowedWordEvent {
  readonly step: number
  readonly kind: FollowedWordEventKind
  /**
   * The node on whose timeline row the event is marked. For an `output` event, this is the reducer's worker, although
   * the step runs on the namenode.
   */
  readonly address: Address
  /** The map task that produced the pairs. */
  readonly map?: number
  readonly reducer?: number
  /** The values of the pairs. */
  readonly values: readonly ValueOfPair[]
  /** The size of the pairs in bytes. */
  readonly bytes: number
}

interface ScanProgress {
  read: number
  readonly touches: FollowedWordEvent[]
}

const scanCache = new WeakMap<Recording<unknown>, Map<string, ScanProgress>>()

/**
 * Returns the steps that affect a word, in order, among the first `length` steps of a run. The run can still grow, so
 * each call scans only the new steps.
 */
export function findEventsOfWord(
  recording: Recording<unknown>,
  length: number,
  word: string,
  shape: JobProcessingOptions,
): readonly FollowedWordEvent[] {
  const scansByWord = getOrCreate(scanCache, recording, () => new Map())
  const scan = getOrCreate(scansByWord, word, () => ({ read: 0, touches: [] }))
  const key = encodeUtf8(word)
  for (; scan.read < length; scan.read++) {
    const step = recording.steps[scan.read] as Step<MapReduceState>
    scan.touches.push(...eventsInStep(step, key, shape, scan.touches))
  }
  return scan.touches
}

/** Finds the events for a word in one step by comparing the node's state before and after the step. */
function eventsInStep(
  { index: step, node, before, after }: Step<MapReduceState>,
  key: ByteString,
  shape: JobProcessingOptions,
  events: readonly FollowedWordEvent[],
): FollowedWordEvent[] {
  if (node === null || after === undefined || before === undefined) return []
  if (after.role === 'namenode' && before.role === 'namenode') {
    if (after.files === before.files) return []
    const reduced = events.findLast(
      ({ kind, reducer = 0 }) => kind === 'reduce' && Object.hasOwn(after.files, nameOfOutputFile(reducer)),
    )
    const isNew = reduced !== undefined && !Object.hasOwn(before.files, nameOfOutputFile(reduced.reducer ?? 0))
    return isNew ? [{ ...reduced, step, kind: 'output' }] : []
  }
  if (after.role !== 'worker' || before.role !== 'worker') return []
  const at = { step, address: node }
  const found: FollowedWordEvent[] = []
  for (const [id, map] of changed(before.maps, after.maps)) {
    found.push(...eventsOfMap(before.maps[id], map, key, shape).map((event) => ({ ...at, ...event })))
  }
  for (const [id, reduce] of changed(before.reduces, after.reduces)) {
    found.push(...eventsOfReduce(before.reduces[id], reduce, key).map((event) => ({ ...at, ...event })))
  }
  return found
}

function changed<T>(before: Readonly<Record<string, T>>, after: Readonly<Record<string, T>>): [string, T][] {
  return before === after ? [] : Object.entries(after).filter(([id, attempt]) => before[id] !== attempt)
}

type PartialWordEvent = Omit<FollowedWordEvent, 'step' | 'address'>

function eventsOfMap(
  before: MapAttempt | undefined,
  after: MapAttempt,
  key: ByteString,
  shape: JobProcessingOptions,
): PartialWordEvent[] {
  if (before?.phase === after.phase) return []
  const map = after.task
  if (after.phase === 'writing') {
    const values = emittedValuesForKey(after, key, shape)
    return values.length === 0 ? [] : [{ kind: 'map', map, values, bytes: 0 }]
  }
  if (after.phase !== 'done') return []
  return after.output.flatMap(({ data }, reducer): PartialWordEvent[] => {
    const values = findValuesForKey(data, key)
    return values.length === 0 ? [] : [{ kind: 'combine', map, reducer, ...withByteSize(key, values) }]
  })
}

function eventsOfReduce(before: ReduceAttempt | undefined, after: ReduceAttempt, key: ByteString): PartialWordEvent[] {
  const reducer = after.task
  if (before?.pieces !== after.pieces) {
    return after.pieces.slice(before?.pieces.length ?? 0).flatMap(({ data, map }): PartialWordEvent[] => {
      const values = findValuesForKey(data, key)
      return values.length === 0 ? [] : [{ kind: 'shuffle', map, reducer, ...withByteSize(key, values) }]
    })
  }
  if (after.output === null || before?.output === after.output) return []
  const [sum] = findValuesForKey(after.output, key)
  return sum === undefined ? [] : [{ kind: 'reduce', reducer, ...withByteSize(key, [sum]) }]
}

function withByteSize(key: ByteString, values: readonly ValueOfPair[]): Pick<FollowedWordEvent, 'values' | 'bytes'> {
  const bytes = values.reduce<number>((sum, value) => sum + payloadSizeOfPair([key, value]), 0)
  return { values: values.map(pairValueForDisplay), bytes }
}

/** Returns all values of one key. `data` holds pairs sorted by key, each serialized as `key\tvalue\n`. */
export function findValuesForKey(data: ByteString, key: ByteString): ValueOfPair[] {
  const head = `${key}\t`
  const start = data.startsWith(head) ? 0 : data.indexOf(`\n${head}`) + 1
  if (start === 0 && !data.startsWith(head)) return []
  let end = start
  while (data.startsWith(head, end)) end = data.indexOf('\n', end) + 1
  return parsePairs(data.slice(start, end))
    .filter(([found]) => found === key)
    .map(([, value]) => value)
}
