import type { ChordStorageFact } from '../../protocols/chord/facts.ts'
import { formatKeysForMessageLabel } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  dhtNodeListInSentence,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, messageInSentence, say } from '../sentence.ts'
import { formatKeysForSentence } from './phrases.ts'

export const chordStorageSentences: SentencesByFactKind<ChordStorageFact, DhtId> = {
  keysTransferred: ({ keys, to, cause }) => ({
    line: 'notify.transfer',
    value: formatKeysForMessageLabel(keys),
    sends: say`transfers ${messageInSentence(formatKeysForSentence(keys))} to the ${cause === 'put' ? 'owner' : 'new owner'}, ${node(to)}`,
  }),
  keysReceived: ({ keys, from }, self) => ({
    line: 'take.store',
    says: say`${subject(self)} receives and stores ${changedValueInSentence(formatKeysForSentence(keys))}, which ${node(from)} has transferred to it`,
  }),
  keysInherited: ({ keys }) => ({
    line: 'left.keys',
    says: say`It ${changedValueInSentence(`takes over ${formatKeysForSentence(keys)}`)}`,
  }),
  keysRefused: (_, self) => ({
    says: say`${subject(self)} does not accept the keys, because it is leaving the ring too`,
  }),
  replicasSent: ({ keys, holders }) => ({
    line: 'replicate.send',
    value: holders.join(', '),
    sends: say`replicates ${messageInSentence(formatKeysForSentence(keys))} to ${dhtNodeListInSentence(holders)}`,
  }),
  replicasReceived: ({ keys, from, isNew }, self) => ({
    line: 'replicate.keep',
    says: isNew
      ? say`${subject(self)} ${changedValueInSentence(`stores a replica of ${formatKeysForSentence(keys)}`)} for the owner, ${node(from)}`
      : say`${subject(self)} already has the replica of ${formatKeysForSentence(keys)} that ${node(from)} sent, so nothing changes`,
  }),
  replicasReleased: ({ dropped, from }, self) => ({
    line: 'replicate.release',
    says:
      dropped.length > 0
        ? say`${subject(self)} ${changedValueInSentence(`deletes its replica of ${dropped.length === 1 ? 'key' : 'keys'} ${dropped.slice(0, 3).join(', ')}`)}, because the owner, ${node(from)}, now keeps its replicas on other nodes`
        : say`${subject(self)} receives a request from ${node(from)} to delete extra replicas, but it has none`,
  }),
}
