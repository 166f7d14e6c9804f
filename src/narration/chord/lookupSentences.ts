import type { Sentence, SentenceSegment, StepExplanation } from '../../engine/record/stepNote.ts'
import type { ChordLookupFact } from '../../protocols/chord/facts.ts'
import {
  type ChordQuery,
  formatChordMessageLabel,
  formatChordQueryLabel,
  type PendingChordRequest,
} from '../../protocols/chord/messages.ts'
import { formatEligibleFingerInterval } from '../../protocols/chord/node/routing.ts'
import type { ChordHopWithTestedFingers } from '../../protocols/chord/node/traceHop.ts'
import { type DhtId, inHalfOpenInterval } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeIgnoredDhtReply,
  describeMissingDhtReply,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, conditionInSentence, keyInSentence, messageInSentence, say } from '../sentence.ts'
import { describeChordNextHop, formatKeysForSentence } from './phrases.ts'

/** In a larger identifier space, two more long numbers would make the sentence about a hop too long. */
const MAX_SIZE_FOR_DISTANCES = 128

export const chordLookupSentences: SentencesByFactKind<ChordLookupFact, DhtId> = {
  ownIdTested: ({ key }, self) => ({ line: 'lookup.own', value: `${key} = ${self}`, outcome: key === self }),
  ownRangeTested: ({ key, predecessor, isOwner }, self) => ({
    line: 'lookup.own',
    value: `${key} ∈ (${predecessor ?? 'nil'}, ${self}]`,
    outcome: isOwner,
  }),
  ownerReached: ({ isTold }, self) => ({ line: isTold ? 'answer.return' : 'lookup.answer', value: `${self}` }),
  hopChosen({ query, hop, isAsking, idSpaceSize }, self) {
    const { key, next, owner, isRetry } = hop
    const procedure = query.do === 'join' ? 'find' : 'lookup'
    // After a timeout, the node tests the key against its first live successor, not against the dead one.
    const successor = owner && isRetry ? next : hop.successor
    const test = { line: `${procedure}.if`, value: `${key} ∈ (${self}, ${successor}]`, outcome: owner }
    const isInternal = query.do === 'finger' || query.do === 'join'
    if (owner && isInternal) return test
    const sought = isInternal ? `identifier ${key}` : keyInSentence(key)
    const reason = isRetry
      ? say`It tries ${hop.tested ? 'the next closest preceding node' : 'its next successor'}`
      : say`${subject(self)} finds that ${describeHopChoice(sought, hop)}`
    const distanceFrom = (id: DhtId) => (key - id + idSpaceSize) % idSpaceSize
    const showsDistance =
      query.do === 'lookup' &&
      hop.tested &&
      !isRetry &&
      !isAsking &&
      idSpaceSize <= MAX_SIZE_FOR_DISTANCES &&
      distanceFrom(next) < distanceFrom(self)
    const verb = query.path.length > 1 ? 'forwards' : 'sends'
    const forwarding = {
      line: owner ? 'lookup.last' : `${procedure}.forward`,
      value: owner ? `${next}` : `${next}.${procedure === 'find' ? 'find_successor' : procedure}(${key})`,
      // The node that starts a finger lookup needs no reason here, because the sentence about fix_fingers gives
      // one.
      says: showsDistance || (query.do === 'finger' && query.origin === self) ? undefined : reason,
      sends: showsDistance
        ? say`${verb} the lookup to ${node(next)}, ${describeClosestNode(hop)} key ${key}. ${changedValueInSentence(`The distance to the key shrinks from ${distanceFrom(self)} to ${distanceFrom(next)}`)}`
        : isAsking
          ? say`asks ${node(next)} for the next hop`
          : say`${verb} ${messageInSentence(formatChordQueryLabel(query))} to ${node(next)}${owner && !isRetry ? ', the key’s owner' : ''}`,
    }
    return [test, ...annotateFingerSearch(query, hop, self), forwarding]
  },
  hopSuggested({ query, hop, to, isOwner }, self) {
    const { key, next, owner, successor } = hop
    const choice = owner
      ? say`${node(next)} is responsible for ${keyInSentence(key)}`
      : describeHopChoice(keyInSentence(key), hop)
    return [
      ...(isOwner ? [] : [{ line: 'lookup.if', value: `${key} ∈ (${self}, ${successor}]`, outcome: owner }]),
      ...annotateFingerSearch(query, hop, self),
      {
        line: 'lookup.forward',
        value: `${next}`,
        says: say`${subject(self)} finds that ${choice}`,
        sends: say`replies to ${node(to)} with ${messageInSentence(`next = ${next}`)}`,
      },
    ]
  },
  noHopToSuggest: ({ key, to }, self) => ({
    says: say`${subject(self)} knows no live node on the route to ${keyInSentence(key)}, so it reports a failure to ${node(to)}`,
  }),
  hopLearned: ({ query, from, next, owner }, self) => ({
    line: owner ? 'lookup.last' : 'lookup.forward',
    value: `${next}`,
    says: say`${subject(self)} learns from ${node(from)} that ${node(next)} ${owner ? 'is responsible for' : 'is the next hop for'} ${keyInSentence(query.key)}`,
    sends: owner
      ? say`sends ${messageInSentence(formatChordQueryLabel(query))} to ${node(next)}`
      : say`asks ${node(next)} for the next hop`,
  }),
  hopTimedOut: ({ to, timeout_us, adviser }, self) => ({
    line: 'timeout.retry',
    value: `no reply from ${to}`,
    says: say`${describeMissingDhtReply(self, to)} within ${timeout_us / 1000} ms`,
    sends: adviser === undefined ? undefined : say`asks ${node(adviser)} for a different next hop`,
  }),
  noHopLeft: ({ query: { origin, key } }, self) => ({
    line: 'timeout.fail',
    says: say`It has no other node to try`,
    sends:
      origin === self ? undefined : say`tells ${node(origin)} that the request for ${keyInSentence(key)} has failed`,
  }),
  queryDiscarded: ({ query }, self) => ({
    says: say`${subject(self)} discards ${messageInSentence(formatChordQueryLabel(query))}, because it has no successor yet`,
  }),
  queryFailed: ({ query: { do: verb, key }, isReported }, self) => ({
    says: isReported
      ? say`${subject(self)} learns that there is no route to ${verb === 'join' ? `identifier ${key}` : keyInSentence(key)}, so its request fails`
      : say`The request for ${keyInSentence(key)} fails`,
  }),
  queryServed({ answer, oldValue, predecessor }, self) {
    const { do: verb, key, origin } = answer.query
    // A replica answers a read when the key's owner has failed and the ring is not repaired yet.
    const isReplica =
      verb === 'get' && oldValue !== undefined && predecessor !== null && !inHalfOpenInterval(key, predecessor, self)
    const reply =
      verb === 'put'
        ? say`confirms the write to ${node(origin)}`
        : say`replies with ${messageInSentence(formatChordMessageLabel(answer))} to ${node(origin)}, where the request started`
    return {
      says: say`${subject(self)} ${isReplica ? 'holds a replica of' : 'is responsible for'} ${keyInSentence(key)}${describeReadOrWrite(answer.query, oldValue)}`,
      sends: origin === self ? undefined : reply,
    }
  },
  queryAnswered: ({ answer: { query, owner, value } }, self) =>
    owner === self
      ? []
      : {
          line: 'lookup.forward',
          value: `${owner}`,
          says: say`${subject(self)} ${describeQueryResult(query, owner, value)}`,
        },
  operationTimedOut: (_, self) => ({
    says: say`${subject(self)} gets no result before the timeout. Another node may have crashed before it could forward the request`,
  }),
  requestAcknowledged: ({ request, from }, self) => ({
    says: say`${subject(self)} ${describeAck(request, from, self)}`,
  }),
  lateReplyIgnored: ({ from }, self) => ({ says: describeIgnoredDhtReply(self, from, 'the reply arrived too late') }),
}

/** Describes the result of a finger search. The name of the key follows this phrase. */
function describeClosestNode({ fingerRule, fingerIndex }: ChordHopWithTestedFingers): string {
  if (fingerRule === 'atMostKey') return 'the closest node that it knows at or before'
  return `its closest preceding ${fingerIndex < 0 ? 'node' : 'finger'} for`
}

/** Says why a node chose this next hop. `sought` names the key or identifier that the query looks for. */
function describeHopChoice(sought: SentenceSegment, hop: ChordHopWithTestedFingers): Sentence {
  if (hop.tested === undefined)
    return say`${sought} ${conditionInSentence(`lies ${hop.owner ? 'between itself and' : 'beyond'} its successor`)}, ${node(hop.next)}`
  return hop.fingerRule === 'atMostKey'
    ? say`the closest node that it knows at or before ${sought} is ${describeChordNextHop(hop)}`
    : say`its closest preceding node for ${sought} is ${describeChordNextHop(hop)}`
}

/** Annotates the pseudocode of `closest_preceding_node` with the fingers that it tested and the result of each test. */
function annotateFingerSearch({ routing }: ChordQuery, hop: ChordHopWithTestedFingers, self: DhtId): StepExplanation[] {
  const { next, tested, passedIndex } = hop
  if (tested === undefined)
    return hop.owner || routing === undefined ? [] : [{ line: 'lookup.successor', value: `n′ = ${next}` }]
  const interval = formatEligibleFingerInterval(self, hop.key, hop.fingerRule)
  const isFromList = next !== hop.successor && next !== tested.find(({ result }) => result === 'yes')?.node
  return [
    { line: 'lookup.closest', value: `n′ = ${next}` },
    ...tested.map(({ node: finger, result }) => ({
      line: 'closest.if',
      value: result === 'dead' ? `${finger} is alive` : `${finger} ∈ ${interval}`,
      outcome: result === 'yes',
    })),
    ...(passedIndex === undefined ? [] : [{ line: 'closest.for', value: `i = ${passedIndex + hop.firstFinger}` }]),
    { line: isFromList ? 'closest.list' : 'closest.return', value: `${next}` },
  ]
}

function describeQueryResult({ do: verb, key }: ChordQuery, owner: DhtId, value: string | null): Sentence {
  if (verb === 'put') return say`receives confirmation that ${node(owner)} has stored ${keyInSentence(key)}`
  if (verb !== 'get')
    return say`receives the result of its lookup: ${node(owner)} is responsible for ${keyInSentence(key)}`
  return value === null
    ? say`receives the result of its read: ${changedValueInSentence('NIL')}, because ${node(owner)} has no value for ${keyInSentence(key)}`
    : say`receives the result of its read from ${node(owner)}: ${keyInSentence(key)} has the value ${changedValueInSentence(value)}`
}

/** Returns the end of a sentence such as "Node 20 is responsible for key 14 and reads its value". */
function describeReadOrWrite({ do: verb, value }: ChordQuery, old: string | undefined): Sentence {
  if (verb === 'get') return old === undefined ? say`, but has no value for it` : say` and reads its value`
  if (verb !== 'put') return []
  if (old === undefined || old === value) return say` and ${changedValueInSentence(`stores the value ${value}`)}`
  return say` and changes its value ${changedValueInSentence(`from ${old} to ${value}`)}`
}

/** Describes what an acknowledgment means to the node that was waiting for it. */
function describeAck(request: PendingChordRequest, from: DhtId, self: DhtId): Sentence {
  if (request.for === 'hop' || request.for === 'join')
    return say`receives an acknowledgment, so it knows that its request reached ${node(from)}`
  if (request.for === 'leave') return say`shuts down, because ${node(from)} has acknowledged receiving its keys`
  if (request.for === 'handOver')
    return say`deletes ${formatKeysForSentence(request.keys)}, because ${node(from)} has acknowledged the transfer`
  const pointer = request.for === 'update' ? 'successor' : 'predecessor'
  if (from === self) return say`receives the reply to its own ping, so it remains its own ${pointer}`
  return say`keeps ${node(from)} as its ${pointer}, because that node replied to the ping`
}
