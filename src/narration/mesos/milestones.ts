import type { Address } from '../../engine/kernel/role.ts'
import type { MesosFact } from '../../protocols/mesos/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

const mesosMilestones = defineMilestones({
  offer: (framework: Address) => `Offer to ${framework}`,
  rescindOffer: (framework: Address) => `Offer to ${framework} withdrawn`,
  awaitUser: (framework: Address) => `${framework} awaits your answer`,
  accept: (framework: Address) => `${framework} accepts`,
  decline: (framework: Address) => `${framework} declines`,
  finishTask: (framework: Address, task: string) => `${framework}’s ${task} done`,
  loseTask: (framework: Address, task: string) => `${framework}’s ${task} lost`,
  markDead: (agent: Address) => `${agent} marked dead`,
  disconnect: (framework: Address) => `${framework} marked disconnected`,
  remove: (node: Address) => `${node} removed`,
  becomeLeader: (master: Address) => `New leader: ${master}`,
  assignTasks: (framework: Address) => `Tasks assigned for ${framework}`,
  offerPartition: (framework: Address) => `${framework} gets its partition`,
  conflict: (framework: Address) => `Conflict for ${framework}`,
  shareState: (count: number, ...firstFrameworks: string[]) =>
    `Cluster state sent to ${firstFrameworks.join(', ')}${count > firstFrameworks.length ? ` and ${count - firstFrameworks.length} more` : ''}`,
})

/**
 * The ID of the milestone "Cluster state sent to …" lists at most this many frameworks. Saved scenarios contain that
 * ID, so this number must never change.
 */
const FRAMEWORKS_IN_MILESTONE = 3

/** Playback stops at the registrations of only this many agents, and skips those of any further agents. */
const MAX_NARRATED_AGENTS = 6

const routine = () => 'routine' as const
const routineIf = (condition: boolean) => (condition ? 'routine' : undefined)
const declined = (_: unknown, self: Address) => mesosMilestones.decline(self)

export const mesosTimelineMarks: TimelineMarksByFactKind<MesosFact> = {
  offerMade: ({ decision }) => mesosMilestones.offer(decision.picked),
  offerTimedOut: ({ framework }) => mesosMilestones.rescindOffer(framework),
  partitionOffered: ({ framework }) => mesosMilestones.offerPartition(framework),
  tasksAssigned: ({ framework }) => mesosMilestones.assignTasks(framework),
  stateShared: ({ frameworks }) =>
    mesosMilestones.shareState(frameworks.length, ...frameworks.slice(0, FRAMEWORKS_IN_MILESTONE)),
  conflictsFound: ({ framework }) => mesosMilestones.conflict(framework),
  leaderElected: (_, self) => mesosMilestones.becomeLeader(self),
  agentMarkedDead: ({ agent }) => mesosMilestones.markDead(agent),
  agentRemoved: ({ agent }) => mesosMilestones.remove(agent),
  frameworkDisconnected: ({ framework }) => mesosMilestones.disconnect(framework),
  frameworkRemoved: ({ framework }) => mesosMilestones.remove(framework),
  taskFinished: ({ launch }) => mesosMilestones.finishTask(launch.framework, launch.task),
  offerLeftToUser: (_, self) => mesosMilestones.awaitUser(self),
  tasksPlaced: (_, self) => mesosMilestones.accept(self),
  declinedForLocality: declined,
  declinedAsUnusable: declined,
  declinedByUser: declined,
  taskRequeued: ({ task }, self) => mesosMilestones.loseTask(self, task),

  noOfferMade: ({ isUserRequest }) => routineIf(!isUserRequest),
  filterExpired: ({ agents, wantsOffers }) => routineIf(agents.length === 0 || !wantsOffers),
  tasksQueuedGlobally: ({ count }) => routineIf(count === 0),
  registryReceived: ({ wasLeader }) => routineIf(!wasLeader),
  agentAdmitted: ({ agentCount }) => routineIf(agentCount > MAX_NARRATED_AGENTS),
  // Playback stops at a repeated status update, because the repetition shows that a message was lost.
  statusForwarded: ({ isRepeated }) => routineIf(!isRepeated),
  agentsChecked: ({ silent }) => routineIf(silent.length === 0),
  agentRegistering: ({ wasDropped }) => routineIf(!wasDropped),
  executorStopped: ({ killed }) => routineIf(killed.length === 0),
  conflictReceived: ({ requeued }) => routineIf(requeued.length === 0),
  localityWaitEnded: ({ tasks }) => routineIf(tasks.length === 0),
  heartbeatAnswered: ({ hasLostReplies, hasMissedOffers }) => routineIf(!hasLostReplies && !hasMissedOffers),
  statusRecorded: ({ update }) => routineIf(update.state === 'running'),

  noOffersWanted: routine,
  offersSuppressed: routine,
  masterStarted: routine,
  registrySent: routine,
  standbyKeptWaiting: routine,
  oldLeaderCorrected: routine,
  oldTimerIgnored: routine,
  ignoredByMaster: routine,
  agentAlreadyAdmitted: routine,
  agentSeenAlive: routine,
  acknowledgmentForwarded: routine,
  frameworkAlreadyAdmitted: routine,
  unknownFrameworkReplied: routine,
  frameworkSeenAlive: routine,
  teardownConfirmed: routine,
  registrationConfirmed: routine,
  otherMasterIgnored: routine,
  reportSent: routine,
  statusAcknowledged: routine,
  oldShutdownIgnored: routine,
  frameworkRegistering: routine,
  duplicateOfferIgnored: routine,
  oldStatusIgnored: routine,
}
