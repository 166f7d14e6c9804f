import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { FactCommonToOverlays } from '../../protocols/overlays/facts.ts'
import { formatOverlayKeyOperation, formatOverlayMessage } from '../../protocols/overlays/messages.ts'
import type { OverlayKeyOperation } from '../../protocols/overlays/peer.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeIgnoredDhtReply,
  fewDhtNodesInSentence,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, keyInSentence, messageInSentence, say, wrongValueInSentence } from '../sentence.ts'
import { describeFailedOverlayOperation, formatShortNodeList, overlayKeysInSentence } from './phrases.ts'

const LINE_OF_REPLY = {
  answer: 'answered.return',
  zone: 'join.zone',
  view: 'repair.probe',
  alive: 'repair.learn',
  reached: 'insert.ack',
}
const LINE_OF_PROBE = { known: 'repair.probe', candidates: 'repair.more', fartherAway: 'repair.ring' }

export const sentencesCommonToOverlays: SentencesByFactKind<FactCommonToOverlays, DhtId> = {
  nothingChanged: () => [],
  refusedBeforeJoin({ input }, self) {
    const label =
      input === 'repair' ? input : 'do' in input ? formatOverlayKeyOperation(input) : formatOverlayMessage(input)
    return {
      line: 'join.ask',
      says: say`${subject(self)} cannot run ${messageInSentence(label)}, because it has not joined yet`,
    }
  },
  joinRequested: ({ via }, self) => ({
    line: 'join.ask',
    value: `via ${via}`,
    says: say`${subject(self)} runs join()`,
    sends: say`sends ${messageInSentence(`join(${self})`)} to ${node(via)}, the only member that it knows`,
  }),
  queryForwarded: ({ task, to }) => ({
    line: 'route.forward',
    value: `to ${to}`,
    sends: say`forwards ${messageInSentence(formatOverlayKeyOperation(task))} to ${node(to)}`,
  }),
  hopAcknowledged: ({ from }, self) => ({
    line: 'route.forward',
    says: say`${subject(self)} receives an acknowledgment from ${node(from)}, so it knows that the request has arrived`,
  }),
  hopTimedOut: ({ to }) => ({
    line: 'route.retry',
    value: `${to} timed out`,
    says: say`The request to ${node(to)} ${wrongValueInSentence('times out')}`,
  }),
  valueStored: ({ value }) => ({
    line: 'deliver.serve',
    value,
    says: say`It ${changedValueInSentence('stores the value')}`,
  }),
  valueRead: ({ value }) => ({ line: 'deliver.serve', value: value ?? 'nil' }),
  answerSent: ({ message, to }) => ({
    line: message.answer.owner === null ? undefined : 'deliver.answer',
    sends: say`sends ${messageInSentence(formatOverlayMessage(message))} to ${node(to)}`,
  }),
  answerTimedOut: () => ({ says: say`No reply arrives before the timeout` }),
  queryFinished({ task, answer: { owner, value } }, self) {
    if (owner === null) return { line: 'route.retry', says: describeFailedOverlayOperation(self, task) }
    if (owner === self && task.do !== 'get') return []
    return {
      line: 'answered.return',
      value: `${owner}`,
      says: say`${subject(self)} learns that ${node(owner)} ${describeResult(task, value)} ${keyInSentence(task.key)}`,
    }
  },
  lateReplyIgnored: ({ from, reply }, self) => ({
    line: LINE_OF_REPLY[reply],
    says: describeIgnoredDhtReply(self, from, 'the reply is no longer needed'),
  }),
  keysHandedOver: ({ keys }) => ({ sends: say`hands over ${overlayKeysInSentence(keys)}` }),
  handedOverKeyDeleted: () => ({
    line: 'answered.drop',
    says: say`It ${changedValueInSentence('deletes the key')} from its own store`,
  }),
  repairStarted: ({ overlay }, self) => ({
    line: 'repair.probe',
    says: say`${subject(self)} runs repair() to check that ${overlay === 'can' ? 'its neighbors' : overlay === 'kademlia' ? 'its contacts' : 'the nodes in its tables'} are alive`,
  }),
  repairAlreadyRunning: (_, self) => ({
    line: 'repair.probe',
    says: say`${subject(self)} is already running repair()`,
  }),
  probesSent: ({ to, reason }) => ({
    line: LINE_OF_PROBE[reason],
    value: formatShortNodeList(to),
    sends: say`sends a ${messageInSentence('probe')} to ${fewDhtNodesInSentence(to)}${reason === 'fartherAway' ? ' farther away' : ''}`,
  }),
}

function describeResult({ do: verb, item }: OverlayKeyOperation, value: string | null): string {
  if (verb === 'get') return value === null ? 'has no value for' : `has the value ${value} for`
  if (verb === 'lookup') return 'is responsible for'
  return item === undefined ? 'is the root of' : 'stores'
}
