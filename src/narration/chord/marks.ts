import type { ChordFact } from '../../protocols/chord/facts.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { countLookupHops } from '../../protocols/dht/lookupResults.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { dhtTimelineMarks } from '../dht/milestones.ts'
import { chordMilestones, predecessorChangedMilestone, successorChangedMilestone } from './milestones.ts'

const routine = () => 'routine' as const
const routineIf = (isRoutine: boolean) => (isRoutine ? 'routine' : undefined)
/** With periodic maintenance, the step controls skip the maintenance steps that change nothing. */
const routineIfPeriodic = ({ isPeriodic }: { isPeriodic: boolean }) => routineIf(isPeriodic)
const markDead = ({ dead }: { dead: DhtId }, self: DhtId) => chordMilestones.drop(self, dead)

export const chordTimelineMarks: TimelineMarksByFactKind<ChordFact, DhtId> = {
  ...dhtTimelineMarks,

  queryAnswered({ answer: { query, owner, value } }) {
    if (query.do === 'lookup') return chordMilestones.findOwner(owner, countLookupHops(owner, query))
    if (query.do === 'put') return chordMilestones.store(owner, query.key)
    return value === null ? chordMilestones.readMissing(owner, query.key) : chordMilestones.read(owner, query.key)
  },
  queryFailed: ({ query }) =>
    query.do === 'join' ? chordMilestones.joinFailed() : chordMilestones.lookupFailed(query.key),
  operationTimedOut: () => chordMilestones.lookupTimeout(),
  requestAcknowledged: routine,
  lateReplyIgnored: routine,
  fingersKept: routine,

  timersStarted: routine,
  procedureStarted: routineIfPeriodic,
  procedureSkipped: routineIfPeriodic,
  predecessorSent: routineIfPeriodic,
  stabilized: ({ x, isBetween, isListChanged, options }, self) =>
    isBetween && options.adopts
      ? successorChangedMilestone(self, x as DhtId)
      : routineIf(options.isPeriodic && !isListChanged),
  notified: ({ isCloser, isPeriodic }) => routineIf(isPeriodic && !isCloser),
  predecessorChanged: ({ to }, self) => predecessorChangedMilestone(self, to),
  successorListSent: routineIfPeriodic,
  successorListCopied: ({ isChanged, isPeriodic }) => routineIf(isPeriodic && !isChanged),
  predecessorPinged: routineIfPeriodic,
  pingAnswered: routine,
  successorDropped: markDead,
  predecessorDropped: markDead,

  successorListAdopted: ({ list, isChanged, isSuccessorChanged, isPeriodic }, self) =>
    isSuccessorChanged ? successorChangedMilestone(self, list[0] as DhtId) : routineIf(isPeriodic && !isChanged),
  candidateRejected: routineIfPeriodic,
  deadSuccessorRemoved: markDead,
  timeoutExtended: routine,

  ringCreated: (_, self) => chordMilestones.createRing(self),
  joinRequested: () => chordMilestones.sendJoin(),
  successorFound: ({ successor }, self) => chordMilestones.findSuccessor(self, successor),
  joinedWithList: (_, self) => chordMilestones.join(self),
  joinTimedOut: () => chordMilestones.joinFailed(),
  leaveStarted: (_, self) => chordMilestones.leave(self),

  replicasReceived: ({ isNew }) => routineIf(!isNew),
  replicasReleased: ({ dropped }) => routineIf(dropped.length === 0),
}
