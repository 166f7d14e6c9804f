import type { ChordMembershipFact } from '../../protocols/chord/facts.ts'
import { formatChordMessageLabel, formatNodeIds } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { dhtNodeInSentence as node, dhtNodeAtSentenceStart as subject } from '../dht/sentences.ts'
import { changedValueInSentence, conditionInSentence, messageInSentence, say } from '../sentence.ts'
import { describeChordNextHop, formatSuccessorList } from './phrases.ts'

export const chordMembershipSentences: SentencesByFactKind<ChordMembershipFact, DhtId> = {
  ringCreated: (_, self) => ({
    line: 'create.succ',
    says: say`${subject(self)} runs create() and starts a new ring in which it is its own successor`,
  }),
  joinRequested: ({ via }, self) => ({
    line: 'join.ask',
    value: `n′ = ${via}`,
    says: say`${subject(self)} runs join() to find its successor`,
    sends: say`sends ${messageInSentence(`join(${self})`)} to ${node(via)}, the only ring member that it knows`,
  }),
  joinRangeTested: ({ joining, successor, isInside }, self) => ({
    line: 'find.if',
    value: `${joining} ∈ (${self}, ${successor}]`,
    outcome: isInside,
  }),
  joinForwarded({ hop }, self) {
    const { key, next, successor } = hop
    return {
      line: 'find.forward',
      value: `${next}.find_successor(${key})`,
      says:
        next === successor
          ? say`${subject(self)} finds that ${conditionInSentence(`identifier ${key} is not in (${self},\u00a0${next}]`)}, between itself and its successor`
          : say`${subject(self)} finds that its closest preceding node for identifier ${key} is ${describeChordNextHop(hop)}`,
      sends: say`forwards ${messageInSentence(`join(${key})`)} to ${node(next)}`,
    }
  },
  joinAnswered: ({ joining, successor, includesList }, self) => ({
    line: 'find.return',
    value: `${successor}`,
    says: say`${subject(self)} finds that ${conditionInSentence(`identifier ${joining} is in (${self},\u00a0${successor}]`)}, between itself and its successor`,
    sends: say`replies that the successor of ${node(joining)} is ${node(successor)}${includesList ? ', and sends its successor list' : ''}`,
  }),
  repeatedJoinReplyIgnored: (_, self) => ({
    says: say`${subject(self)} ignores this reply, because its join request has already been answered`,
  }),
  successorFound({ successor, needsList }, self) {
    const reply = { line: 'join.ask', value: `${successor}` }
    if (!needsList)
      return {
        ...reply,
        says: say`${subject(self)} receives the reply to its join request and changes its successor ${changedValueInSentence(`from nil to node ${successor}`)}`,
      }
    return [
      reply,
      {
        line: 'join.list',
        says: say`${subject(self)} learns that its successor is ${node(successor)}`,
        sends: say`asks ${node(successor)} to send its successor list`,
      },
    ]
  },
  joinedWithList: ({ list }, self) => ({
    line: 'join.list',
    value: formatNodeIds(list),
    says: say`${subject(self)} ${changedValueInSentence(list.length === 1 ? `sets its successor to node ${list[0]}` : `sets its successor list to ${formatSuccessorList(list)}`)}`,
  }),
  joinTimedOut: ({ successor }, self) => [
    {
      line: 'join.list',
      says: say`${subject(self)} gets no reply from its successor, ${node(successor)}, so the join fails`,
    },
    { says: say`It can try again after the ring has stabilized` },
  ],
  ignoredBeforeJoin: ({ message }, self) => ({
    says: say`${subject(self)} ignores ${messageInSentence(formatChordMessageLabel(message))}, because it has not joined a ring`,
  }),
  leaveStarted: (_, self) => ({ says: say`${subject(self)} leaves the ring` }),
  leaveSentToSuccessor: ({ successor, hasOnlyKeys }, self) => ({
    line: 'leave.successor',
    value: `${successor}`,
    sends: say`sends ${hasOnlyKeys ? 'its keys' : messageInSentence(`leave(${self})`)} to its successor (${node(successor)})`,
  }),
  leaveSentToPredecessor: ({ predecessor }, self) => ({
    line: 'leave.predecessor',
    value: `${predecessor}`,
    sends: say`sends ${messageInSentence(`leave(${self})`)} to its predecessor (${node(predecessor)})`,
  }),
  neighborLeft({ gone, changes }, self) {
    const pointers = (['predecessor', 'successor'] as const).filter((pointer) => pointer in changes)
    const [first, second] = [
      ...pointers.map(
        (pointer) => say`${pointer} ${changedValueInSentence(`from ${gone} to ${changes[pointer] ?? 'nil'}`)}`,
      ),
      ...(changes.list
        ? [say`successor list ${changedValueInSentence(`to ${formatSuccessorList(changes.list)}`)}`]
        : []),
    ]
    const effect = first
      ? say`so it changes its ${first}${second ? say` and its ${second}` : ''}`
      : 'but changes no pointer'
    return [
      ...pointers.map((pointer) => ({ line: `left.${pointer}` })),
      { says: say`${subject(self)} learns that ${node(gone)} is leaving, ${effect}` },
    ]
  },
}
