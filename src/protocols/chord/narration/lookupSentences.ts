import {
  changedValueInSentence,
  keyInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode } from '../../dht/pendingRequests.ts'
import { type ChordQuery, type ChordState, formatKeysForSentence, type PendingChordRequest } from '../messages.ts'
import type { ChordContext } from '../node/requests.ts'

/** States that a finger is the first node at or after its start. */
export function describeFingerLookupResult(finger: DhtId, { key: start }: ChordQuery): Sentence {
  return say`node ${nodeInSentence(finger)} is the first node at or after identifier ${start}`
}

/** Describes the result of a user's query. */
export function describeQueryResult(query: ChordQuery, owner: DhtId, value: string | null): Sentence {
  if (query.do === 'put')
    return say`receives confirmation that node ${nodeInSentence(owner)} has stored ${keyInSentence(query.key)}`
  if (query.do === 'get' && value === null)
    return say`receives the result of its read: ${changedValueInSentence('NIL')}, because node ${nodeInSentence(owner)} has no value for ${keyInSentence(query.key)}`
  if (query.do === 'get')
    return say`receives the result of its read from node ${nodeInSentence(owner)}: ${keyInSentence(query.key)} has the value ${changedValueInSentence(value as string)}`
  return say`receives the result of its lookup: node ${nodeInSentence(owner)} is responsible for ${keyInSentence(query.key)}`
}

/**
 * Returns the end of a sentence that starts like "Node 20 is responsible for key 14". For example: " and reads its
 * value". `old` is the value that the key had before the query.
 */
export function describeHowOwnerServesQuery({ do: verb, value }: ChordQuery, old: string | undefined): Sentence {
  if (verb === 'get') return old === undefined ? say`, but has no value for it` : say` and reads its value`
  if (verb !== 'put') return []
  if (old === undefined || old === value) return say` and ${changedValueInSentence(`stores the value ${value}`)}`
  return say` and changes its value ${changedValueInSentence(`from ${old} to ${value}`)}`
}

/** Describes what an acknowledgment means to the node that was waiting for it. */
export function describeChordAck(waiting: PendingChordRequest, from: DhtId, ctx: ChordContext): Sentence {
  const subject = say`Node ${nodeInSentence(ctx.self)}`
  if (waiting.for === 'hop' || waiting.for === 'join')
    return say`${subject} receives an acknowledgment, so it knows that its request reached node ${nodeInSentence(from)}`
  if (waiting.for === 'leave')
    return say`${subject} shuts down, because node ${nodeInSentence(from)} has acknowledged receiving its keys`
  if (waiting.for === 'handOver')
    return say`${subject} deletes ${formatKeysForSentence(waiting.keys)}, because node ${nodeInSentence(from)} has acknowledged the transfer`
  const pointer = waiting.for === 'update' ? 'successor' : 'predecessor'
  if (from === ctx.self) return say`${subject} receives the reply to its own ping, so it remains its own ${pointer}`
  return say`${subject} keeps node ${nodeInSentence(from)} as its ${pointer}, because that node replied to the ping`
}

/**
 * Returns "is responsible for" or "holds a replica of", for the sentence about a node that answers a query. A replica
 * answers a read when the key's owner has failed and the ring is not repaired yet.
 */
export function describeKeyOwnership(n: ChordState, { do: verb, key: k }: ChordQuery, ctx: ChordContext): string {
  const isOwn = n.predecessor === null || inHalfOpenInterval(k, n.predecessor, dhtIdOfCurrentNode(ctx))
  return verb === 'get' && !isOwn && n.keys[k] !== undefined ? 'holds a replica of' : 'is responsible for'
}
