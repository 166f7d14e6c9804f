import type { ZaveChordFact } from '../../protocols/chord/facts.ts'
import { formatNodeIds } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeMissingDhtReply,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, messageInSentence, say } from '../sentence.ts'
import { formatSuccessorList } from './phrases.ts'

export const zaveChordSentences: SentencesByFactKind<ZaveChordFact, DhtId> = {
  successorListAdopted: ({ source, list, isChanged }, self) => ({
    line: source === 'successor' ? 'sfs.copy' : 'sfp.adopt',
    value: formatNodeIds(list),
    says: isChanged
      ? say`${subject(self)} changes its successor list ${changedValueInSentence(`to ${formatSuccessorList(list)}`)}`
      : say`${subject(self)} keeps its successor list ${formatSuccessorList(list)}`,
  }),
  closerSuccessorTested({ x, successor, isCloser }, self) {
    const test = { line: 'sfs.if', value: `${x ?? 'nil'} ∈ (${self}, ${successor})`, outcome: isCloser }
    if (!isCloser) return test
    const closer = node(x as DhtId)
    return [
      test,
      {
        line: 'sfp.query',
        says: say`It learns of a closer successor, ${closer}`,
        sends: say`first asks ${closer} for a successor list`,
      },
    ]
  },
  closerSuccessorTimedOut: ({ to }, self) => ({
    line: 'sfp.query',
    says: say`${describeMissingDhtReply(self, to)}, so it keeps its current successor`,
  }),
  rectifyRequested: ({ successor }, self) => ({
    line: 'stabilize.notify',
    value: `${successor}.rectify(${self})`,
    sends: say`sends ${messageInSentence(`notify(${self})`)} to announce itself to ${node(successor)}`,
  }),
  candidateTested: ({ candidate, predecessor, isCloser }, self) => ({
    line: 'rectify.if',
    value: `${candidate} ∈ (${predecessor ?? 'nil'}, ${self})`,
    outcome: isCloser,
  }),
  candidateRejected: ({ predecessor }, self) => ({
    says: say`${subject(self)} keeps ${node(predecessor)} as its predecessor, because the notify message did not come from a closer node`,
  }),
  predecessorChallenged: ({ candidate, predecessor }, self) => ({
    line: 'rectify.query',
    says: say`${subject(self)} will accept ${node(candidate)} as its predecessor only if the current one, ${node(predecessor)}, is dead`,
    sends: say`pings ${node(predecessor)} to find out`,
  }),
  predecessorTimedOut: ({ to }, self) => ({ line: 'rectify.dead', says: describeMissingDhtReply(self, to) }),
  deadSuccessorRemoved: ({ dead, list }, self) => ({
    line: 'sfs.dead',
    value: formatNodeIds(list),
    says: say`${describeMissingDhtReply(self, dead)}, so its successor list ${changedValueInSentence(`becomes ${formatSuccessorList(list)}`)}`,
  }),
  deadEntriesRemoved: ({ list }, self) => ({
    line: 'sfs.dead',
    says: say`${subject(self)} removes dead nodes from its successor list, which ${changedValueInSentence(`becomes ${formatSuccessorList(list)}`)}`,
  }),
  replyDeferred: ({ to, isAskedToWait }, self) => ({
    line: 'defer.wait',
    says: say`${subject(self)} is still waiting for a reply to its own request, so it will answer ${node(to)} later`,
    sends: isAskedToWait ? say`asks ${node(to)} to wait` : undefined,
  }),
  timeoutExtended: ({ by }, self) => ({
    says: say`${subject(self)} extends its timeout, because ${node(by)} has asked it to wait`,
  }),
  requestAbandoned: ({ to }, self) => ({
    says: say`${subject(self)} stops waiting for ${node(to)} and will try again later`,
  }),
}
