import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { KademliaOverlayFact } from '../../protocols/overlays/facts.ts'
import { getBucketIndex } from '../../protocols/overlays/kademlia/buckets.ts'
import { formatOverlayKeyOperation } from '../../protocols/overlays/messages.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeIgnoredDhtReply,
  describeMissingDhtReply,
  fewDhtNodesInSentence,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, keyInSentence, messageInSentence, say } from '../sentence.ts'
import { describeFailedOverlayOperation, formatShortNodeList, overlayKeysInSentence } from './phrases.ts'

export const kademliaOverlaySentences: SentencesByFactKind<KademliaOverlayFact, DhtId> = {
  kademliaJoinStarted: ({ via }, self) => ({
    line: 'join.ask',
    value: `w = ${via}`,
    says: say`${subject(self)} joins by looking up its own ID`,
  }),
  kademliaOperationStarted: ({ task }, self) => ({
    says: say`${subject(self)} runs ${messageInSentence(formatOverlayKeyOperation(task))}`,
  }),
  contactAdded({ contact, before, after, k }, self) {
    const i = getBucketIndex(self, contact)
    const bucket = `bucket ${i}`
    const exceedsK = (after[i] as readonly DhtId[]).length > k
    const dropped = before.flatMap((ids, j) => ids.filter((id) => !after[j]?.includes(id)))
    return [
      {
        line: 'seen.append',
        value: bucket,
        says: say`${subject(self)} ${changedValueInSentence('adds')} ${node(contact)} to ${bucket}${exceedsK ? `, which is close enough to hold more than ${k} contacts` : []}`,
      },
      ...(exceedsK ? [{ line: 'seen.relax', value: bucket }] : []),
      ...(dropped.length > 0 ? [{ line: 'seen.trim', value: `drops ${formatShortNodeList(dropped)}` }] : []),
    ]
  },
  spareRecorded: ({ contact }) => ({ line: 'seen.spare', value: `${contact}` }),
  contactTimedOut({ to, wasPinged, isEvicted, spare }, self) {
    const eviction =
      spare === undefined
        ? say` and ${changedValueInSentence(`removes that node from bucket ${getBucketIndex(self, to)}`)}`
        : say` and ${changedValueInSentence('replaces that node')} with ${node(spare)}`
    return {
      line: wasPinged ? 'repair.forget' : 'lookup.silent',
      value: `${to}`,
      says: say`${describeMissingDhtReply(self, to)}${isEvicted ? eviction : []}`,
    }
  },
  pingsSent: ({ to }) => ({ sends: say`sends ${messageInSentence('PING')} to ${fewDhtNodesInSentence(to)}` }),
  pingAnswered: ({ from }, self) => ({
    line: 'repair.probe',
    says: say`${subject(self)} receives ${messageInSentence('PING')}`,
    sends: say`sends ${messageInSentence('PONG')} to ${node(from)} to show that it is alive`,
  }),
  pongReceived: ({ from }, self) => ({
    line: 'repair.probe',
    says: say`${subject(self)} receives ${messageInSentence('PONG')}, so ${node(from)} is alive`,
  }),

  candidatesChosen: ({ closest }) => ({ line: 'lookup.best', value: formatShortNodeList(closest) }),
  candidatesAsked: ({ request, key, asked }) =>
    asked.length === 0
      ? { line: 'lookup.while', value: 'waiting' }
      : {
          line: 'lookup.ask',
          value: formatShortNodeList(asked),
          sends: say`sends ${messageInSentence(`${request.toUpperCase()}(${key})`)} to the next closest ${asked.length === 1 ? 'candidate' : 'candidates'}, ${fewDhtNodesInSentence(asked)}`,
        },
  candidatesMerged: ({ from, closest, learned }, self) => ({
    line: 'lookup.merge',
    value: formatShortNodeList(closest),
    says:
      learned.length === 0
        ? say`${subject(self)} finds no closer nodes in the reply from ${node(from)}`
        : say`${subject(self)} learns about ${fewDhtNodesInSentence(learned)} from ${node(from)}`,
  }),
  valueReturned: ({ key, value, to }, self) => ({
    line: 'find.value',
    value,
    says: say`${subject(self)} has a replica of ${keyInSentence(key)}`,
    sends: say`returns the value to ${node(to)}`,
  }),
  contactsReturned: ({ key, contacts }, self) => ({
    line: 'find.nodes',
    value: formatShortNodeList(contacts),
    says: say`${subject(self)} returns its contacts closest to ID ${key}: ${contacts.length === 0 ? 'none' : fewDhtNodesInSentence(contacts)}`,
  }),
  lookupReplyIgnored: ({ from, read }, self) => ({
    line: 'lookup.return',
    says: describeIgnoredDhtReply(
      self,
      from,
      read === undefined ? 'the reply is no longer needed' : `it has already read the value ${read}`,
    ),
  }),
  lookupFinished: ({ task, answer: { owner, value } }, self) => ({
    line: 'lookup.return',
    value: value ?? `${owner ?? 'nobody'}`,
    says:
      owner === null
        ? describeFailedOverlayOperation(self, task)
        : value === null
          ? say`${task.do === 'get' ? 'No value was found' : 'The lookup is complete'}: ${node(owner)} is closest to ${keyInSentence(task.key)}`
          : say`${subject(self)} receives the value ${value} for ${keyInSentence(task.key)} from ${node(owner)}`,
  }),

  ownReplicaStored: ({ key }, self) => ({
    says: say`${subject(self)} ${changedValueInSentence('stores')} a replica of ${keyInSentence(key)}`,
  }),
  ownReplicaDeleted: () => ({ says: say`It ${changedValueInSentence('deletes its own replica')}` }),
  storesSent: ({ key, closest, to }) => ({
    line: 'put.send',
    value: formatShortNodeList(closest),
    sends: say`sends ${messageInSentence(`STORE(${key})`)} to ${fewDhtNodesInSentence(to)}, which ${to.length === 1 ? 'is among the' : 'are'} closest to the key`,
  }),
  storeReceived: ({ key, value, isStored }, self) => ({
    line: 'put.store',
    value,
    says: say`${subject(self)} ${isStored ? changedValueInSentence('stores') : 'already has'} a replica of ${keyInSentence(key)}`,
  }),
  storeConfirmed: ({ key, from }, self) => ({
    line: 'put.store',
    says: say`${subject(self)} learns that ${node(from)} has stored ${keyInSentence(key)}`,
  }),
  replicasShared: ({ keys, to }) => ({
    line: 'seen.keys',
    sends: say`sends ${keys.length === 1 ? 'a replica' : 'replicas'} of ${overlayKeysInSentence(keys)} to ${node(to)}`,
  }),

  ownIdRefreshed: () => ({ line: 'repair.refresh', sends: say`looks up its own ID` }),
  bucketRefreshed: ({ id }, self) => ({
    line: 'join.refresh',
    value: `${id}`,
    sends: say`looks up ID ${id} to refresh bucket ${getBucketIndex(self, id)}`,
  }),
  keyRepublished: ({ key }) => ({
    line: 'repair.keys',
    value: `${key}`,
    sends: say`republishes ${keyInSentence(key)}`,
  }),
}
