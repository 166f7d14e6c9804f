import { greatest } from 'd3-array'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { findById } from '../../../engine/text/collections.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordCommand, ChordOperation, ChordQuery, ChordRoutingMethod } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import {
  countLookupHops,
  type DhtLookupResult,
  formatHopCount,
  pathIncludingOwner,
} from '../../../protocols/dht/lookupResults.ts'
import { MAX_NODES_AND_KEYS_IN_SVG } from '../layout/ringViewport.ts'
import type { ChordFrame } from '../typedRun.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'
import { findWrongLookupResult, type WrongLookupResult } from './wrongLookupResult.ts'

/** The progress of a lookup at a frame. */
export interface ChordLookupProgress {
  readonly operation: OperationId
  readonly routing: ChordRoutingMethod
  /** The nodes visited so far, beginning with the starting node. A finished lookup ends with the owner. */
  readonly path: readonly DhtId[]
  readonly hops: number
  /** `failed` means that no node was left to try. `lost` means that a message was lost, and no node will retry. */
  readonly state: 'pending' | 'found' | 'failed' | 'lost'
  /** Present if the lookup ended at a node that does not own the key. */
  readonly wrong?: WrongLookupResult | undefined
  /** Distinguishes this lookup from an earlier one with the same routing, such as "again, after node 20 crashed". */
  readonly repeatNote?: string
}

/** Returns the routing method whose line style a lookup gets. If both use one method, the earlier one is faint. */
export function getLookupLineStyle({ lookups }: SameKeyLookupPair, lookup: ChordLookupProgress): ChordRoutingMethod {
  if (lookups[1]?.repeatNote === undefined) return lookup.routing
  return lookup === lookups[1] ? 'finger' : 'successor'
}

/** Selects which of two compared lookups are drawn. */
export type VisibleLookupPaths = 'first' | 'second' | 'both'

/** Two lookups of the same key from the same node, shown side by side. The current step belongs to one of them. */
export interface SameKeyLookupPair {
  readonly key: DhtId
  readonly from: DhtId
  /** At most two lookups. A lookup with fingers comes before a lookup with successors only. */
  readonly lookups: readonly ChordLookupProgress[]
}

/**
 * Pairs the current lookup with another lookup of the same key from the same node. Prefers the latest one that uses the
 * other routing method.
 *
 * If there is no other lookup, returns undefined, unless the current lookup explicitly chooses a routing method. Then
 * the result holds only the current lookup, because a second lookup with the other method usually follows.
 */
export function findSameKeyLookupPair(frame: ChordFrame, config: ChordConfig): SameKeyLookupPair | undefined {
  // Use the operation that the last step belongs to, or else the operation of the next step.
  const current = findCausingOperation(frame) ?? queryOf(frame.next)?.operation
  const operations = frame.operations.filter((operation) => requestOf(operation).do === 'lookup')
  const lookup = findById(operations, current)
  if (lookup === undefined) return undefined
  const { key, from, routing } = requestOf(lookup)
  const routingOf = (operation: UserOperation) => requestOf(operation).routing ?? config.routing
  const others = operations.filter(
    (other) => other !== lookup && requestOf(other).key === key && requestOf(other).from === from,
  )
  const other = others.findLast((other) => routingOf(other) !== routingOf(lookup)) ?? others.at(-1)
  if (other === undefined && routing === undefined) return undefined
  const lookups = (other ? [other, lookup] : [lookup])
    .sort((a, b) => Number(routingOf(a) !== 'finger') - Number(routingOf(b) !== 'finger') || a.id - b.id)
    .map((operation, i, [first]) => {
      const shown = getLookupProgress(frame, operation, routingOf(operation))
      const isAgain = i === 1 && first !== undefined && routingOf(first) === shown.routing
      return isAgain ? { ...shown, repeatNote: describeRepeat(frame, first, operation) } : shown
    })
  return { key, from, lookups }
}

const requestOf = ({ description }: UserOperation) => description as ChordOperation

/** Returns the note for a repeated lookup, which names the nodes that crashed between the two lookups. */
function describeRepeat(frame: ChordFrame, first: UserOperation, second: UserOperation): string {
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
 * Returns the comparison to show. Returns undefined for a very large ring, because the numbered paths would
 * overlap.
 */
export function findVisibleSameKeyLookupPair(frame: ChordFrame, config: ChordConfig): SameKeyLookupPair | undefined {
  return frame.addresses.length > MAX_NODES_AND_KEYS_IN_SVG ? undefined : findSameKeyLookupPair(frame, config)
}

/** The maximum number of `causedBy` links to follow back from a step when searching for its operation. */
const MAX_CAUSE_DEPTH = 64

/**
 * If the last step belongs to a lookup that ended at the wrong node, returns that wrong result. The stage shows it as a
 * warning, which disappears at the next step that is not part of the lookup.
 */
export function findCurrentWrongLookupResult(frame: ChordFrame): WrongLookupResult | undefined {
  const id = findCausingOperation(frame)
  const operation = findById(frame.operations, id)
  return operation && findWrongLookupResult(frame, operation)
}

/** Returns the operation that the last step belongs to, following the chain of causes if necessary. */
function findCausingOperation(frame: ChordFrame): OperationId | undefined {
  let step = frame.last
  for (let i = 0; step !== undefined && i < MAX_CAUSE_DEPTH; i++) {
    const { kind, node, time_us, input, causedBy } = step
    // A command with a key starts an operation. A maintenance command does not.
    if (kind === 'command' && 'key' in (input as ChordCommand))
      return frame.operations.findLast((operation) => operation.node === node && operation.invoked_us === time_us)?.id
    const query = queryOf(step)
    if (query !== undefined) return query.operation
    step = causedBy === null ? undefined : frame.recording.step(causedBy)
  }
  return undefined
}

/** Returns the query in a message that this step delivers or loses. */
function queryOf(step: Step | undefined): ChordQuery | undefined {
  return step?.kind === 'message' || step?.kind === 'lost' ? getChordQueryFromMessage(step.input) : undefined
}

function getLookupProgress(
  frame: ChordFrame,
  operation: UserOperation,
  routing: ChordRoutingMethod,
): ChordLookupProgress {
  const { id } = operation
  const answer = operation.result as DhtLookupResult | undefined
  if (answer !== undefined && answer.owner !== null) {
    const path = pathIncludingOwner(answer.owner, answer.path)
    const wrong = findWrongLookupResult(frame, operation)
    return { operation: id, routing, path, hops: countLookupHops(answer.owner, answer), state: 'found', wrong }
  }
  const sent = frame.recording.messages.filter(
    ({ sentStep, message }) => sentStep <= frame.cursor && getChordQueryFromMessage(message)?.operation === id,
  )
  // Each copy of the query carries the nodes that it has visited.
  const paths = sent.map(({ message }) => getChordQueryFromMessage(message)?.path ?? [])
  const path = answer?.path ?? greatest([[operation.node as DhtId], ...paths], ({ length }) => length) ?? []
  const isLost =
    sent.at(-1)?.lost && sent.every(({ endStep }) => endStep <= frame.cursor) && !isAnyNodeWaitingFor(frame, id)
  return { operation: id, routing, path, hops: path.length - 1, state: answer ? 'failed' : isLost ? 'lost' : 'pending' }
}

const isAnyNodeWaitingFor = (frame: ChordFrame, id: OperationId): boolean =>
  frame.addresses
    .flatMap((address) => Object.values(frame.state(address)?.waiting ?? {}))
    .some((request) => request.for === 'hop' && request.query.operation === id)

/**
 * Formats a lookup's progress, such as "Fingers: 3 hops", "Successors only: 2 hops so far" or "Fingers: 1 hop, wrong
 * result (node 38 owns key 30)".
 */
export function formatLookupProgress({ routing, hops, state, wrong, repeatNote }: ChordLookupProgress): string {
  const routingText = routing === 'finger' ? 'Fingers' : 'Successors only'
  const label = repeatNote === undefined ? routingText : `${routingText} ${repeatNote}`
  if (state === 'failed' || state === 'lost') return `${label}: ${state} after ${formatHopCount(hops)}`
  if (wrong !== undefined)
    return `${label}: ${formatHopCount(hops)}, wrong result (node ${wrong.owner} owns key ${wrong.key})`
  return `${label}: ${formatHopCount(hops)}${state === 'found' ? '' : ' so far'}`
}
