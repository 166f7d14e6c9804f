import type { OperationId } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type {
  ChordCommand,
  ChordMessage,
  ChordOperation,
  ChordQuery,
  ChordRouting,
  ChordState,
} from '../../../protocols/chord/messages.ts'
import type { DhtLookupResult } from '../../../protocols/dht/answers.ts'
import { countLookupHops, formatHopCount, lookupPathToOwner } from '../../../protocols/dht/answers.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { MOST_SVG } from '../drawing/ringScene.ts'
import { type WrongAnswer, wrongAnswerOf } from './wrongAnswer.ts'

/** The progress of a lookup at a frame. */
export interface ShownLookup {
  readonly operation: OperationId
  readonly routing: ChordRouting
  /** The nodes visited so far, beginning with the starting node. A finished lookup ends with the owner. */
  readonly path: readonly DhtId[]
  readonly hops: number
  /** `failed` means that no node was left to try. */
  readonly state: 'pending' | 'found' | 'failed'
  /** Set if the lookup ended at a node that does not own the key. */
  readonly wrong?: WrongAnswer | undefined
  /** Distinguishes this lookup from an earlier one with the same routing, such as "again, after node 20 crashed". */
  readonly repeatNote?: string
}

/** Lookups of the same key from the same node. The frame's event belongs to one of them. */
export interface Comparison {
  readonly key: DhtId
  readonly from: DhtId
  /** At most two lookups. A lookup with fingers comes before a lookup with successors only. */
  readonly lookups: readonly ShownLookup[]
}

/**
 * Pairs the current lookup with the latest other lookup of the same key from the same node, preferring one with the
 * other routing method. Returns undefined if there is no other lookup and the current lookup does not specify its
 * routing.
 */
export function comparisonAt(frame: Frame<unknown>, config: ChordConfig): Comparison | undefined {
  const current = operationOf(frame)
  const operations = frame.operations.filter(({ description }) => (description as ChordOperation).do === 'lookup')
  const event = operations.find(({ id }) => id === current)
  if (event === undefined) return undefined
  const { key, from } = event.description as ChordOperation
  const same = operations.filter(({ description }) => {
    const asked = description as ChordOperation
    return asked.key === key && asked.from === from
  })
  const routingOf = ({ description }: UserOperation) => (description as ChordOperation).routing ?? config.routing
  const others = same.filter((one) => one !== event)
  const other = others.findLast((one) => routingOf(one) !== routingOf(event)) ?? others.at(-1)
  if (other === undefined && (event.description as ChordOperation).routing === undefined) return undefined
  const both = [...(other === undefined ? [] : [other]), event]
  const lookups = both
    .sort((a, b) => Number(routingOf(a) !== 'finger') - Number(routingOf(b) !== 'finger') || a.id - b.id)
    .map((one, i, [first]) => {
      const shown = shownLookup(frame, one, routingOf(one))
      const isAgain = i === 1 && first !== undefined && routingOf(first) === shown.routing
      return isAgain ? { ...shown, repeatNote: againWords(frame, first, one) } : shown
    })
  return { key, from, lookups }
}

/** Describes a repeated lookup by the nodes that crashed since the first lookup. */
function againWords(frame: Frame<unknown>, first: UserOperation, second: UserOperation): string {
  const crashed = new Set<DhtId>()
  for (let at = frame.cursor; at > 0; at--) {
    const step = frame.recording.step(at)
    if (step === undefined || step.time_us < first.invoked_us) break
    if (step.kind === 'crash' && step.node !== null && step.time_us <= second.invoked_us)
      crashed.add(step.node as DhtId)
  }
  if (crashed.size === 0) return 'again'
  const [one] = crashed
  return `again, after ${crashed.size === 1 ? `node ${one}` : `${crashed.size} nodes`} crashed`
}

/**
 * Returns the comparison to show. Rings that are large enough for a canvas get none, because the numbered paths would
 * overlap.
 */
export function shownComparison(frame: Frame<unknown>, config: ChordConfig): Comparison | undefined {
  return frame.addresses.length > MOST_SVG ? undefined : comparisonAt(frame, config)
}

/**
 * The maximum length of the cause chain to follow. Each message of a lookup causes the next message and its
 * acknowledgment.
 */
const MOST_CAUSES = 64

/** Returns the wrong result of the lookup that the last step belongs to. Later, unrelated steps do not show it. */
export function wrongAnswerAt(frame: Frame<unknown>): WrongAnswer | undefined {
  const id = operationBehind(frame, frame.last)
  const operation = frame.operations.find((one) => one.id === id)
  return operation && wrongAnswerOf(frame, operation)
}

/** Returns the operation that the last step belongs to, or else the operation of the next step. */
function operationOf(frame: Frame<unknown>): OperationId | undefined {
  return operationBehind(frame, frame.last) ?? queryOf(frame.next)?.operation
}

/** Returns the operation that a step belongs to, following the chain of causes if necessary. */
function operationBehind(frame: Frame<unknown>, last: Step<unknown> | undefined): OperationId | undefined {
  let step = last
  for (let i = 0; step !== undefined && i < MOST_CAUSES; i++) {
    const { kind, node, time_us, input, causedBy } = step
    // A command with a key starts an operation. A maintenance command does not.
    if (kind === 'command' && 'key' in (input as ChordCommand))
      return frame.operations.findLast((one) => one.node === node && one.invoked_us === time_us)?.id
    const query = queryOf(step)
    if (query !== undefined) return query.operation
    step = causedBy === null ? undefined : frame.recording.step(causedBy)
  }
  return undefined
}

/** Returns the query in a message that this step delivers or loses. */
function queryOf(step: Step<unknown> | undefined): ChordQuery | undefined {
  if (step?.kind !== 'message' && step?.kind !== 'lost') return undefined
  return queryIn(step.input as ChordMessage)
}

function queryIn(message: ChordMessage): ChordQuery | undefined {
  return 'query' in message ? message.query : undefined
}

function shownLookup(frame: Frame<unknown>, operation: UserOperation, routing: ChordRouting): ShownLookup {
  const { id } = operation
  const answer = operation.result as DhtLookupResult | undefined
  if (answer !== undefined && answer.owner !== null) {
    const path = lookupPathToOwner(answer.owner, answer.path)
    const wrong = wrongAnswerOf(frame, operation)
    return { operation: id, routing, path, hops: countLookupHops(answer.owner, answer), state: 'found', wrong }
  }
  const path = answer?.path ?? pathSoFar(frame, operation)
  return { operation: id, routing, path, hops: path.length - 1, state: answer ? 'failed' : 'pending' }
}

/**
 * Returns the longest path of a lookup that is found in a message in flight, in the last event, or at a waiting node.
 */
function pathSoFar(frame: Frame<unknown>, { id, node }: UserOperation): readonly DhtId[] {
  let longest: readonly DhtId[] = [node as DhtId]
  const take = (query: ChordQuery | undefined) => {
    if (query?.operation === id && query.path.length > longest.length) longest = query.path
  }
  for (const { message } of frame.inFlight) take(queryIn(message as ChordMessage))
  take(queryOf(frame.last))
  if (longest.length > 1) return longest
  for (const address of frame.addresses) waitingAt(frame, address as DhtId).forEach(take)
  return longest
}

function waitingAt(frame: Frame<unknown>, address: DhtId): readonly ChordQuery[] {
  const { waiting } = frame.state(address) as ChordState
  return waiting === undefined ? [] : Object.values(waiting).flatMap((one) => (one.for === 'hop' ? [one.query] : []))
}

/**
 * Formats a lookup's progress, such as "Fingers: 3 hops", "Successors only: 2 hops so far" or "Fingers: 1 hop, wrong
 * result (node 38 owns key 30)".
 */
export function lookupText({ routing, hops, state, wrong, repeatNote }: ShownLookup): string {
  const by = routing === 'finger' ? 'Fingers' : 'Successors only'
  const how = repeatNote === undefined ? by : `${by} ${repeatNote}`
  if (state === 'failed') return `${how}: failed after ${formatHopCount(hops)}`
  if (wrong !== undefined)
    return `${how}: ${formatHopCount(hops)}, wrong result (node ${wrong.owner} owns key ${wrong.key})`
  return `${how}: ${formatHopCount(hops)}${state === 'found' ? '' : ' so far'}`
}
