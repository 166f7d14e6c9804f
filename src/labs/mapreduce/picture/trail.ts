import type { Address } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { pairPayloadBytes, parsePairs } from '../../../protocols/mapreduce/pairs.ts'
import {
  type ByteString,
  type MapAttempt,
  type MapReduceState,
  outputFileName,
  type PairValue,
  type ReduceAttempt,
} from '../../../protocols/mapreduce/state.ts'
import { displayPairValue, encodeUtf8 } from '../../../protocols/mapreduce/text.ts'
import type { JobPipeline } from '../../../protocols/mapreduce/wordCount.ts'
import { valuesEmitted } from './emission.ts'

/** The phase in which a step processes a word. */
export type TouchKind = 'map' | 'combine' | 'shuffle' | 'reduce' | 'output'

/** A step that affects the followed word. */
export interface Touch {
  readonly step: number
  readonly kind: TouchKind
  /** The timeline lane on which the event is marked. An output event is marked on the reducer's worker. */
  readonly address: Address
  /** The map task that produced the pairs. */
  readonly map?: number
  readonly reducer?: number
  /** The values of the pairs. */
  readonly values: readonly PairValue[]
  /** The size of the pairs in bytes. */
  readonly bytes: number
}

interface Reading {
  read: number
  readonly touches: Touch[]
}

const readings = new WeakMap<Recording<unknown>, Map<string, Reading>>()

/**
 * Returns the steps that affect a word, in order, among the first `length` steps of a run. The run can still grow, so
 * each call scans only the new steps.
 */
export function trailOf(
  recording: Recording<unknown>,
  length: number,
  word: string,
  shape: JobPipeline,
): readonly Touch[] {
  const ofWords = readings.get(recording) ?? new Map<string, Reading>()
  readings.set(recording, ofWords)
  const reading = ofWords.get(word) ?? { read: 0, touches: [] }
  ofWords.set(word, reading)
  const key = encodeUtf8(word)
  for (; reading.read < length; reading.read++) {
    const step = recording.steps[reading.read] as Step<MapReduceState>
    reading.touches.push(...touchesIn(step, key, shape, reading.touches))
  }
  return reading.touches
}

/** Finds the events for a word in one step by comparing the node's state before and after the step. */
function touchesIn(
  { index: step, node, before, after }: Step<MapReduceState>,
  key: ByteString,
  shape: JobPipeline,
  touches: readonly Touch[],
): Touch[] {
  if (node === null || after === undefined || before === undefined) return []
  if (after.role === 'namenode' && before.role === 'namenode') {
    if (after.files === before.files) return []
    const reduced = touches.findLast(
      ({ kind, reducer = 0 }) => kind === 'reduce' && Object.hasOwn(after.files, outputFileName(reducer)),
    )
    const isNew = reduced !== undefined && !Object.hasOwn(before.files, outputFileName(reduced.reducer ?? 0))
    return isNew ? [{ ...reduced, step, kind: 'output' }] : []
  }
  if (after.role !== 'worker' || before.role !== 'worker') return []
  const at = { step, address: node }
  const found: Touch[] = []
  for (const [id, map] of changed(before.maps, after.maps)) {
    found.push(...ofMap(before.maps[id], map, key, shape).map((touch) => ({ ...at, ...touch })))
  }
  for (const [id, reduce] of changed(before.reduces, after.reduces)) {
    found.push(...ofReduce(before.reduces[id], reduce, key).map((touch) => ({ ...at, ...touch })))
  }
  return found
}

function changed<T>(before: Readonly<Record<string, T>>, after: Readonly<Record<string, T>>): [string, T][] {
  return before === after ? [] : Object.entries(after).filter(([id, attempt]) => before[id] !== attempt)
}

type Found = Omit<Touch, 'step' | 'address'>

function ofMap(before: MapAttempt | undefined, after: MapAttempt, key: ByteString, shape: JobPipeline): Found[] {
  if (before?.phase === after.phase) return []
  const map = after.task
  if (after.phase === 'writing') {
    const values = valuesEmitted(after, key, shape)
    return values.length === 0 ? [] : [{ kind: 'map', map, values, bytes: 0 }]
  }
  if (after.phase !== 'done') return []
  return after.output.flatMap(({ data }, reducer): Found[] => {
    const values = valuesIn(data, key)
    return values.length === 0 ? [] : [{ kind: 'combine', map, reducer, ...sized(key, values) }]
  })
}

function ofReduce(before: ReduceAttempt | undefined, after: ReduceAttempt, key: ByteString): Found[] {
  const reducer = after.task
  if (before?.pieces !== after.pieces) {
    return after.pieces.slice(before?.pieces.length ?? 0).flatMap(({ data, map }): Found[] => {
      const values = valuesIn(data, key)
      return values.length === 0 ? [] : [{ kind: 'shuffle', map, reducer, ...sized(key, values) }]
    })
  }
  if (after.output === null || before?.output === after.output) return []
  const [sum] = valuesIn(after.output, key)
  return sum === undefined ? [] : [{ kind: 'reduce', reducer, ...sized(key, [sum]) }]
}

function sized(key: ByteString, values: readonly PairValue[]): Pick<Touch, 'values' | 'bytes'> {
  const bytes = values.reduce<number>((sum, value) => sum + pairPayloadBytes([key, value]), 0)
  return { values: values.map(displayPairValue), bytes }
}

/** Returns the values of a key in sorted pairs, each serialized as `key\tvalue\n`. */
export function valuesIn(data: ByteString, key: ByteString): PairValue[] {
  const head = `${key}\t`
  const start = data.startsWith(head) ? 0 : data.indexOf(`\n${head}`) + 1
  if (start === 0 && !data.startsWith(head)) return []
  let end = start
  while (data.startsWith(head, end)) end = data.indexOf('\n', end) + 1
  return parsePairs(data.slice(start, end))
    .filter(([found]) => found === key)
    .map(([, value]) => value)
}
