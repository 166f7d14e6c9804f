import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { HandlerContext, Role, TimerId } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { FrameworkShare } from './allocator/modules.ts'
import type { RoleQuota } from './allocator/quota.ts'
import type { MesosCommand, MesosMessage, MesosTimer, TaskStatusUpdate } from './messages.ts'
import type { OfferedResourceList, Resources } from './resources.ts'
import type { AllocationModuleName } from './scenario/config.ts'
import type { FrameworkState, MesosTaskPlacement, OfferAllocationDecision, TaskLaunch } from './state.ts'

type Names = readonly string[]

/** The scheduler architecture of the run. Undefined means the default architecture, Mesos with resource offers. */
type Architecture = FrameworkState['scheduler']

/** The events that the master reports to the narration about offers and the frameworks' replies. */
export type MesosAllocationFact = FactUnionFromTable<{
  offerMade: { decision: OfferAllocationDecision; allocator: AllocationModuleName; isFirstInRound: boolean }
  /** `holders` are the frameworks that have not answered their offers. */
  noOfferMade: {
    isUserRequest: boolean
    awaitedFrameworks: Names
    awaitedAgentCount: number
    hasFreeResources: boolean
    hasQuotas: boolean
    holders: Names
  }
  noOffersWanted: FactWithoutFields
  offerAccepted: {
    framework: string
    launched: readonly TaskLaunch[]
    hasConflicts: boolean
    unused: OfferedResourceList
    scheduler: Architecture
    equalShares: readonly [own: FrameworkShare, other: FrameworkShare] | undefined
    exceedsFairShare: boolean
  }
  lateAcceptRejected: { framework: string }
  launchesRefused: { framework: string; launches: readonly TaskLaunch[] }
  offerDeclined: { framework: string; parts: OfferedResourceList; refuse_us: Microseconds }
  offerRescinded: { framework: string }
  offerTimedOut: { framework: string }
  /** `agents` lists the agents that the master may offer to the framework again, because their last filter expired. */
  filterExpired: { framework: string; agents: Names; wantsOffers: boolean }
  offersSuppressed: { framework: string }
  /**
   * `isOfferMade` is true if the master makes an offer in the same step. Only the lab that combines Mesos with
   * MapReduce and HDFS sets this field.
   */
  offersRevived: { framework: string; isOfferMade?: boolean }
  weightSet: { role: string; weight: number }
  quotaSet: { role: string; quota: RoleQuota }
  quotaRejected: { role: string; held: Resources }

  partitionOffered: { framework: string; parts: OfferedResourceList }
  tasksQueuedGlobally: { framework: string; count: number }
  jobPlanned: { tasks: Names }
  tasksAssigned: { framework: string; tasks: readonly MesosTaskPlacement[] }
  stateShared: { frameworks: Names; copies: readonly OfferedResourceList[] }
  conflictsFound: { framework: string; launches: readonly TaskLaunch[] }
}>

/** The events that the master reports to the narration about agents, frameworks and other masters. */
export type MesosMembershipFact = FactUnionFromTable<{
  masterStarted: { isLeader: boolean }
  leaderElected: { awaitedAgentCount: number }
  leaderCrashed: { hasStandby: boolean }
  registrySent: FactWithoutFields
  registryReceived: { wasLeader: boolean }
  standbyKeptWaiting: FactWithoutFields
  oldLeaderCorrected: { leader: string }
  oldTimerIgnored: FactWithoutFields
  ignoredByMaster: {
    from: string
    reason: 'standby' | 'unregistered' | 'oldReport' | 'oldStatusUpdate' | 'oldAccept' | 'oldDecline' | 'oldRequest'
  }
  removalFailed: { role: 'agent' | 'framework'; name: string }

  agentAdmitted: { agent: string; total: Resources; free: Resources; isKnown: boolean; agentCount: number }
  agentAlreadyAdmitted: { agent: string }
  agentRejected: { agent: string; mustStop: boolean }
  unknownAgentReported: { agent: string }
  agentSeenAlive: { agent: string }
  launchResent: { launch: TaskLaunch }
  executorShutdownResent: { agent: string; framework: string }
  statusForwarded: { agent: string; update: TaskStatusUpdate; isFrameworkGone: boolean; isRepeated: boolean }
  resourcesFreed: {
    agent: string
    update: TaskStatusUpdate
    isFrameworkGone: boolean
    job: string | null
    resources: Resources
  }
  acknowledgmentForwarded: { agent: string; framework: string }
  /** `silent` are the agents that have missed too many reports. */
  agentsChecked: { silent: Names }
  /** `isUnregistered` is set if the agent never registered with the new leader. */
  agentMarkedDead: { agent: string; missed: number; isUnregistered?: true }
  taskLostWithAgent: { framework: string; task: string }
  agentRemoved: { agent: string }

  frameworkAdmitted: { framework: string; isKnown: boolean; awaitedFrameworks: Names }
  frameworkAlreadyAdmitted: { framework: string }
  registrationTimedOut: { missing: Names; after_s: number }
  unknownFrameworkReplied: { framework: string }
  frameworkSeenAlive: { framework: string }
  frameworkAvailable: { framework: string; hasReconnected: boolean }
  tasksFoundMissing: { framework: string; tasks: Names }
  frameworkDisconnected: { framework: string; hadOffers: boolean }
  /** `hosts` are the agents that run an executor of the framework. */
  frameworkRemoved: {
    framework: string
    hosts: Names
    cause: 'operator' | 'failoverTimeout'
    failover_us: Microseconds | null
  }
  teardownResent: { framework: string }
  teardownConfirmed: { framework: string }
}>

/** The events that both agents and frameworks report to the narration. */
export type MesosAgentOrFrameworkFact = FactUnionFromTable<{
  registrationConfirmed: { role: 'agent' | 'framework' }
  otherMasterIgnored: { role: 'agent' | 'framework'; leader: string }
}>

export type MesosAgentFact = FactUnionFromTable<{
  agentRegistering: { total: Resources; taskCount: number; wasDropped: boolean }
  reportSent: { taskCount: number }
  taskStarted: { launch: TaskLaunch; isNewExecutor: boolean }
  oldLaunchIgnored: { launch: TaskLaunch }
  taskFinished: { launch: TaskLaunch }
  statusAcknowledged: { update: TaskStatusUpdate }
  executorStopped: { framework: string; killed: Names }
  agentShutDown: { taskCount: number }
  oldShutdownIgnored: FactWithoutFields
}>

export type MesosFrameworkFact = FactUnionFromTable<{
  frameworkRegistering: { taskCount: number }
  configured: { refuse_us: Microseconds; suppresses: boolean }
  tasksSubmitted: { tasks: Names }
  schedulerStopped: FactWithoutFields

  duplicateOfferIgnored: FactWithoutFields
  offerLeftToUser: { parts: OfferedResourceList }
  decisionStarted: { parts: OfferedResourceList; think_us: Microseconds }
  /** `willSuppress` means that the framework suppresses offers later in the same step. */
  tasksPlaced: { launches: readonly TaskLaunch[]; willSuppress?: boolean; scheduler?: Architecture }
  declinedForLocality: { parts: OfferedResourceList; task: string; prefers: Names }
  declinedAsUnusable: { parts: OfferedResourceList; hasWaitingTasks: boolean }
  /** `agents` is null if the user declined the whole offer. */
  declinedByUser: { agents: Names | null }
  noTasksChosen: FactWithoutFields
  answerPrepared: FactWithoutFields
  noOfferToAnswer: FactWithoutFields
  offerDiscarded: { requeued: Names; abandoned: Names }
  conflictReceived: { requeued: Names }
  /** A job stops waiting for data locality. `tasks` lists its waiting tasks, which may now run on any agent. */
  localityWaitEnded: { tasks: Names; wait_us: Microseconds }

  offersToggledByUser: { wantsOffers: boolean }
  suppressSent: { scheduler: Architecture }
  reviveSent: { scheduler: Architecture }
  heartbeatAnswered: { hasLostReplies: boolean; hasMissedOffers: boolean }

  statusRecorded: { update: TaskStatusUpdate; agent: string; job: string | null }
  oldStatusIgnored: { update: TaskStatusUpdate; agent: string }
  taskRequeued: MesosTaskPlacement
  taskAbandoned: { task: string }
}>

export type MesosFact =
  MesosAllocationFact | MesosMembershipFact | MesosAgentOrFrameworkFact | MesosAgentFact | MesosFrameworkFact

export type MesosHandlerContext = HandlerContext<MesosMessage, MesosTimer, MesosFact>
/** Reports to the narration that the master has ignored a message from the node `from`. */
export function reportIgnoredMessage(
  from: string,
  reason: Extract<MesosFact, { kind: 'ignoredByMaster' }>['reason'],
  ctx: MesosHandlerContext,
): void {
  ctx.note?.({ kind: 'ignoredByMaster', from, reason })
}

export function cancelTimerIfSet(timer: TimerId | null | undefined, ctx: MesosHandlerContext): void {
  if (timer !== null && timer !== undefined) ctx.cancelTimer(timer)
}

export type MesosRole<S> = Role<S, MesosMessage, MesosTimer, MesosCommand, MesosFact>
