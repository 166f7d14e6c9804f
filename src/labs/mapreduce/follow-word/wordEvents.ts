import { sum } from 'd3-array'
import { type ByteString, encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { cacheByIdentity, getOrCompute } from '../../../protocols/collections.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { internalKeysForDisplayedKey, keyAsText, withoutTuplePrefix } from '../../../protocols/mapreduce/data/keys.ts'
import { parsePair, payloadSizeOfPair } from '../../../protocols/mapreduce/data/pairs.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  type KeyValuePair,
  type MapAttempt,
  type MapReduceState,
  nameOfOutputFile,
  type ReduceAttempt,
  type ValueOfPair,
} from '../../../protocols/mapreduce/state.ts'
import { decodePairForDisplay, emittedValuesForKey } from '../model/emittedPairs.ts'
import { findReduceCallsOfAttempt, type ReduceCall } from '../model/reducerGroups.ts'

/** The phase in which a step processes a word. */
export type FollowedWordEventKind = 'map' | 'combine' | 'shuffle' | 'reduce' | 'output'

/** The input keys and the output of the reduce calls that received or emitted the followed word. */
export interface ReduceCallsForFollowedWord {
  /** The keys of the groups that these calls received. */
  readonly inputKeys: readonly string[]
  readonly output: readonly KeyValuePair[]
}

/** A step that affects the followed word. */
export interface FollowedWordEvent {
  readonly step: number
  readonly kind: FollowedWordEventKind
  /**
   * The node at which the event happens. For an `output` event, this is the reducer's worker, although
   * the step runs on the namenode.
   */
  readonly address: Address
  /** The position of the job in a chain. Absent for a single job. */
  readonly job?: number
  /** The map task that produced the pairs. */
  readonly map?: number
  readonly reducer?: number
  /** The values of the pairs. */
  readonly values: readonly ValueOfPair[]
  /**
   * The details of the reduce calls. Present only in the unusual cases: reduce emitted no pair, several pairs or
   * another key, or the word was grouped with other keys.
   */
  readonly reduced?: ReduceCallsForFollowedWord
  /**
   * True for a reducer of a prerecorded Hadoop Streaming job. `values` then come from all output lines that have the
   * word as their key.
   */
  readonly isRecorded?: true
  /** The size of the pairs in bytes. */
  readonly bytes: number
}

const scansOf = cacheByIdentity(() => new Map<string, { read: number; readonly touches: FollowedWordEvent[] }>())

/**
 * Returns the steps that affect a word, in order, among the first `length` steps of a run. The run can still grow, so
 * each call scans only the new steps.
 *
 * @param shapes the functions of each job of the chain, or of the single job.
 */
export function findEventsOfWord(
  recording: Recording<MapReduceState>,
  length: number,
  word: string,
  ...shapes: readonly JobProcessingOptions[]
): readonly FollowedWordEvent[] {
  const scan = getOrCompute(scansOf(recording), word, () => ({ read: 0, touches: [] }))
  const key = encodeUtf8(word)
  for (; scan.read < length; scan.read++) {
    const step = recording.steps[scan.read] as Step<MapReduceState>
    scan.touches.push(...eventsInStep(step, key, shapes, scan.touches))
  }
  return scan.touches
}

/** Finds the events for a word in one step by comparing the node's state before and after the step. */
function eventsInStep(
  { index: step, node, before, after }: Step<MapReduceState>,
  key: ByteString,
  shapes: readonly JobProcessingOptions[],
  events: readonly FollowedWordEvent[],
): FollowedWordEvent[] {
  if (node === null || after === undefined || before === undefined) return []
  if (after.role === 'namenode' && before.role === 'namenode') {
    if (after.files === before.files) return []
    const fileOf = ({ reducer = 0, job = 1 }: FollowedWordEvent) =>
      nameOfOutputFile(reducer, { job, jobCount: shapes.length })
    const reduced = events.findLast((event) => event.kind === 'reduce' && Object.hasOwn(after.files, fileOf(event)))
    const isNew = reduced !== undefined && !Object.hasOwn(before.files, fileOf(reduced))
    return isNew && reduced.values.length > 0 ? [{ ...reduced, step, kind: 'output' }] : []
  }
  if (after.role !== 'worker' || before.role !== 'worker') return []
  const { chain } = after
  const shape = shapes[(chain?.job ?? 1) - 1] as JobProcessingOptions
  // Each job of a chain reuses the same attempt ids. So if this step starts a new job, ignore the old job's attempts.
  const old: typeof before = before.chain?.run === chain?.run ? before : { ...before, maps: {}, reduces: {} }
  const at = { step, address: node, ...(chain && { job: chain.job }) }
  return [
    ...changed(old.maps, after.maps).flatMap(([id, map]) => eventsOfMap(old.maps[id], map, key, shape)),
    ...changed(old.reduces, after.reduces).flatMap(([id, reduce]) =>
      eventsOfReduce(old.reduces[id], reduce, key, shape),
    ),
  ].map((event) => ({ ...at, ...event }))
}

/** Returns the events that belong to the job at this position in the chain. */
export const filterWordEventsByJob = (events: readonly FollowedWordEvent[], position: number): FollowedWordEvent[] =>
  events.filter(({ job = 1 }) => job === position)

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
  return after.output.flatMap(({ data }, reducer) =>
    eventIfKeyOccurs(findValuesForKey(data, key), key, { kind: 'combine', map, reducer }),
  )
}

function eventsOfReduce(
  before: ReduceAttempt | undefined,
  after: ReduceAttempt,
  key: ByteString,
  { own, recorded }: JobProcessingOptions,
): PartialWordEvent[] {
  const reducer = after.task
  if (before?.pieces !== after.pieces) {
    return after.pieces
      .slice(before?.pieces.length ?? 0)
      .flatMap(({ data, map }) => eventIfKeyOccurs(findValuesForKey(data, key), key, { kind: 'shuffle', map, reducer }))
  }
  if (after.output === null || before?.output === after.output) return []
  if (recorded !== undefined) {
    const values = findValuesForKey(after.output, key).map(pairValueForDisplay)
    const isInput = after.pieces.some(({ data }) => findValuesForKey(data, key).length > 0)
    return isInput || values.length > 0 ? [{ kind: 'reduce', reducer, values, bytes: 0, isRecorded: true }] : []
  }
  if (after.rowsPerGroup !== undefined || own?.compare !== undefined) {
    const reduced = findReducedWord(findReduceCallsOfAttempt(after, own) ?? [], key)
    if (reduced === undefined) return []
    const values = reduced.output.map(([, value]) => value)
    const word = keyAsText(key)
    const isPlain = values.length === 1 && [...reduced.inputKeys, reduced.output[0]?.[0]].every((item) => item === word)
    return [{ kind: 'reduce', reducer, values, bytes: 0, ...(!isPlain && { reduced }) }]
  }
  return eventIfKeyOccurs(findValuesForKey(after.output, key).slice(0, 1), key, { kind: 'reduce', reducer })
}

/**
 * Returns the reduce output that concerns a word: all output of the call that received the word, plus any pairs that
 * other calls emitted with the word as their key.
 */
function findReducedWord(groups: readonly ReduceCall[], key: ByteString): ReduceCallsForFollowedWord | undefined {
  const isWord = (other: ByteString) => withoutTuplePrefix(other) === key
  const calls = groups.flatMap(({ keys, output }) => {
    if (keys.some(isWord)) return [{ keys, output }]
    const emitted = output.filter(([other]) => isWord(other))
    return emitted.length === 0 ? [] : [{ keys, output: emitted }]
  })
  if (calls.length === 0) return undefined
  return {
    inputKeys: calls.flatMap(({ keys }) => keys.map(keyAsText)),
    output: calls.flatMap(({ output }) => output.map(decodePairForDisplay)),
  }
}

/** Returns an event with the key's values and their size in bytes, or no event if there are no values. */
function eventIfKeyOccurs(
  values: readonly ValueOfPair[],
  key: ByteString,
  event: Pick<FollowedWordEvent, 'kind' | 'map' | 'reducer'>,
): PartialWordEvent[] {
  const bytes = sum(values, (value) => payloadSizeOfPair([key, value]))
  return values.length === 0 ? [] : [{ ...event, values: values.map(pairValueForDisplay), bytes }]
}

/**
 * Returns all values of one key. `data` holds pairs, each serialized as `key\tvalue\n`. A key that is a tuple may be
 * passed as JSON text. The lines of a key need not be adjacent, because combine and reduce may emit any keys.
 */
export function findValuesForKey(data: ByteString, key: ByteString): ValueOfPair[] {
  return internalKeysForDisplayedKey(key).flatMap((stored) => {
    const head = `${stored}\t`
    const nextLineAfter = (from: number) => data.indexOf(`\n${head}`, from) + 1 || undefined
    const values: ValueOfPair[] = []
    for (let start = data.startsWith(head) ? 0 : nextLineAfter(0); start !== undefined; start = nextLineAfter(start)) {
      values.push(parsePair(data.slice(start, data.indexOf('\n', start)))[1])
    }
    return values
  })
}
