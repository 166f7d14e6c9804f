import type { Sentence, StepExplanation } from '../../engine/record/stepNote.ts'
import type { ChordMaintenanceFact } from '../../protocols/chord/facts.ts'
import { formatNodeIds } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeMissingDhtReply,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, conditionInSentence, messageInSentence, say } from '../sentence.ts'
import { formatSuccessorList } from './phrases.ts'

const TIMEOUT_OUTCOMES = {
  noLongerSuccessor: ', but that node is no longer its successor, so nothing changes',
  noLongerPredecessor: ', but that node is no longer its predecessor, so nothing changes',
  noBackup: ' and has no other successor to fall back on',
  predecessorKept: ', but keeps it as its predecessor',
}

export const chordMaintenanceSentences: SentencesByFactKind<ChordMaintenanceFact, DhtId> = {
  timersStarted: (_, self) => ({
    says: say`${subject(self)} starts the timers that make it check its pointers at regular intervals`,
  }),
  procedureStarted: ({ procedure }, self) => ({ says: say`${subject(self)} runs ${procedure}()` }),
  procedureSkipped: ({ procedure, reason }, self) => ({
    says: say`${subject(self)} skips ${procedure === 'checkPredecessor' ? 'check_predecessor' : procedure}(), because ${reason === 'noOtherNode' ? 'it has no other node to check' : 'in the corrected protocol stabilize() does this work'}`,
  }),
  stabilizeRefused: ({ reason, isCorrected }, self) => ({
    line: isCorrected ? 'sfs.query' : 'stabilize.ask',
    says: say`${subject(self)} cannot run stabilize(), because ${reason === 'busy' ? 'it is still waiting for a reply to an earlier request' : 'it has no successor'}`,
  }),
  predecessorRequested: ({ successor, isCorrected }) => ({
    line: isCorrected ? 'sfs.query' : 'stabilize.ask',
    sends: say`asks its successor, ${node(successor)}, ${isCorrected ? 'to send its predecessor and its successor list' : `for ${successor}’s predecessor`}`,
  }),
  predecessorSent: ({ to, predecessor, list }, self) => ({
    line: 'pred.return',
    value: `${predecessor ?? 'nil'}`,
    says: say`${subject(self)} runs pred()`,
    sends: say`replies to ${to === self ? 'itself' : node(to)} that ${predecessor === null ? 'it has no predecessor' : say`its predecessor is ${node(predecessor)}`}${list ? `, and sends ${formatSuccessorList(list)} from its successor list` : ''}`,
  }),
  stabilized({ x, successor, isBetween, isListChanged, list, options }, self) {
    const newSuccessor = list[0] as DhtId
    const interval = `${options.adoptsItself ? '[' : '('}${self}, ${successor})`
    const notes: StepExplanation[] = [
      { line: 'stabilize.ask', value: `x = ${x ?? 'nil'}` },
      { line: 'stabilize.if', value: `${x ?? 'nil'} ∈ ${interval}`, outcome: isBetween },
      isBetween && options.adopts
        ? {
            line: 'stabilize.adopt',
            says: say`${subject(self)} changes its successor ${changedValueInSentence(`from ${successor} to ${x}`)}${isListChanged ? '' : explainIdBetween(newSuccessor, self, successor)}`,
          }
        : {
            says: say`${subject(self)} keeps ${node(successor)} as its successor${isListChanged ? '' : explainUnchangedSuccessor(x, self, isBetween)}`,
          },
    ]
    if (options.copiesList) notes.push({ line: 'stabilize.list', value: formatNodeIds(list) })
    if (isListChanged)
      notes.push({
        says: say`It updates its successor list ${changedValueInSentence(`to ${formatSuccessorList(list)}`)}`,
      })
    if (options.notifies)
      notes.push({
        line: 'stabilize.notify',
        value: `${newSuccessor}.notify(${self})`,
        sends: say`sends ${messageInSentence(`notify(${self})`)} to ${isListChanged ? '' : 'announce itself to '}${node(newSuccessor)}`,
      })
    return notes
  },
  notified({ candidate, predecessor, isCloser, adoptsOnlyIfNil }, self) {
    const value =
      predecessor === null || adoptsOnlyIfNil
        ? `pred = ${predecessor ?? 'nil'}`
        : `${candidate} ∈ (${predecessor}, ${self})`
    const test = { line: 'notify.if', value, outcome: isCloser }
    if (isCloser) return test
    const reason =
      predecessor === candidate
        ? `the notify message came from node ${candidate} itself`
        : adoptsOnlyIfNil
          ? 'the edited code never replaces an existing predecessor'
          : conditionInSentence(`node ${candidate} does not lie between them`)
    return [
      test,
      { says: say`${subject(self)} keeps ${node(predecessor as DhtId)} as its predecessor, because ${reason}` },
    ]
  },
  predecessorChanged({ from, to, isOldDead }, self) {
    const change = changedValueInSentence(
      from === null ? `sets its predecessor to node ${to}` : `from ${from} to ${to}`,
    )
    const says =
      from === null
        ? say`${subject(self)} has no predecessor when ${node(to)} notifies it, so it ${change}`
        : isOldDead
          ? say`It marks that node dead and changes its predecessor ${change}`
          : say`${subject(self)} changes its predecessor ${change}${explainIdBetween(to, from, self)}`
    return { line: 'notify.adopt', says }
  },
  successorListRequested: ({ successor }) => ({
    line: 'reconcile.ask',
    sends: say`asks for ${node(successor)}’s successor list`,
  }),
  successorListSent: ({ to, list }, self) => ({
    line: 'list.return',
    value: formatNodeIds(list),
    says: say`${subject(self)} runs get_succ_list()`,
    sends: say`replies to ${node(to)} with its successor list, ${formatSuccessorList(list)}`,
  }),
  successorListCopied: ({ before, after, isChanged }, self) => ({
    line: 'reconcile.copy',
    says: isChanged
      ? say`${subject(self)} updates its successor list ${changedValueInSentence(`from ${formatSuccessorList(before)} to ${formatSuccessorList(after)}`)}`
      : say`${subject(self)} keeps its successor list, because the list is already up to date`,
  }),
  formerSuccessorIgnored: ({ from, about }, self) => ({
    says: say`${subject(self)} ignores the ${about === 'successors' ? 'list' : 'reply'} from ${node(from)}, because that node is no longer its successor`,
  }),
  successorPinged: ({ successor }, self) => ({
    line: 'update.while',
    sends:
      successor === self
        ? say`pings itself, because it is its own successor`
        : say`pings its successor, ${node(successor)}, to check that it is alive`,
  }),
  predecessorPinged: ({ predecessor }, self) => ({
    line: 'check.if',
    says: say`${subject(self)} runs check_predecessor()`,
    sends: say`pings its predecessor, ${node(predecessor)}, to check that it is alive`,
  }),
  pingAnswered: ({ from }, self) => ({
    says: say`${subject(self)} receives a ping from ${from === self ? 'itself' : node(from)}`,
    sends: say`replies to show that it is alive`,
  }),
  requestTimedOut: ({ to, outcome }, self) => ({
    says: say`${describeMissingDhtReply(self, to)}${outcome ? TIMEOUT_OUTCOMES[outcome] : ''}`,
  }),
  successorDropped: ({ dead, next }, self) => ({
    line: 'update.drop',
    says: say`${describeMissingDhtReply(self, dead)}, so it ${changedValueInSentence(`makes node ${next} its successor`)}`,
  }),
  predecessorDropped: ({ dead }, self) => ({
    line: 'check.nil',
    says: say`${describeMissingDhtReply(self, dead)}, so it marks that node dead and ${changedValueInSentence('sets its predecessor to nil')}`,
  }),
}

/**
 * Returns the reason for a pointer change, such as ", because 50 lies between 44 and 58". Returns nothing in a
 * ring of one node, where the interval is the whole ring.
 */
function explainIdBetween(id: DhtId, from: DhtId, to: DhtId): Sentence {
  return from === to || id === from ? [] : say`, because ${conditionInSentence(`${id} lies between ${from} and ${to}`)}`
}

/** Says why stabilize() keeps the successor, whose predecessor is `x`. */
function explainUnchangedSuccessor(x: DhtId | null, self: DhtId, isBetween: boolean): Sentence {
  if (x === null) return say`, because that node has no predecessor`
  if (x === self) return say`, because that node’s predecessor is already node ${self}`
  const condition = conditionInSentence(`node ${x} ${isBetween ? 'lies' : 'does not lie'} between them`)
  return say`, ${isBetween ? 'although' : 'because'} ${condition}`
}
