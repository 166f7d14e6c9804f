import type { FactOf, NoFields } from '../../engine/kernel/fact.ts'
import type { HandlerContext, Role } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { FrameworkShare } from './allocator/modules.ts'
import type { RoleQuota } from './allocator/quota.ts'
import type { MesosCommand, MesosMessage, MesosTimer, TaskStatusUpdate } from './messages.ts'
import type { AgentResources, Resources } from './resources.ts'
import type { AllocatorName } from './scenario/config.ts'
import type { AllocationDecision, FrameworkState, MesosTaskPlacement, TaskLaunch } from './state.ts'

type Names = readonly string[]
type Parts = readonly AgentResources[]
/** Undefined means Mesos resource offers. */
type Architecture = FrameworkState['scheduler']

/** The master's facts about offers and the replies to them. */
export type MesosAllocationFact = FactOf<{
  offerMade: { decision: AllocationDecision; allocator: AllocatorName; isFirstInRound: boolean }
  /** `holders` are the frameworks that have not answered their offers. */
  noOfferMade: {
    isUserRequest: boolean
    awaitedFrameworks: Names
    awaitedAgentCount: number
    hasFreeResources: boolean
    hasQuotas: boolean
    holders: Names
  }
  noOffersWanted: NoFields
  offerAccepted: {
    framework: string
    launched: readonly TaskLaunch[]
    hasConflicts: boolean
    unused: Parts
    scheduler: Architecture
    equalShares: readonly [own: FrameworkShare, other: FrameworkShare] | undefined
    exceedsFairShare: boolean
  }
  lateAcceptRejected: { framework: string }
  launchesRefused: { framework: string; launches: readonly TaskLaunch[] }
  offerDeclined: { framework: string; parts: Parts; refuse_us: Microseconds }
  offerRescinded: { framework: string }
  offerTimedOut: { framework: string }
  /** `agents` have no other filter of this framework. */
  filterExpired: { framework: string; agents: Names; wantsOffers: boolean }
  offersSuppressed: { framework: string }
  /** Only the whole-stack lab sets `isOfferMade`: an offer follows in the same step. */
  offersRevived: { framework: string; isOfferMade?: boolean }
  weightSet: { role: string; weight: number }
  quotaSet: { role: string; quota: RoleQuota }
  quotaRejected: { role: string; held: Resources }

  partitionOffered: { framework: string; parts: Parts }
  tasksQueuedGlobally: { framework: string; count: number }
  jobPlanned: { tasks: Names }
  tasksAssigned: { framework: string; tasks: readonly MesosTaskPlacement[] }
  stateShared: { frameworks: Names; copies: readonly Parts[] }
  conflictsFound: { framework: string; launches: readonly TaskLaunch[] }
}>

/** The master's facts about the agents, frameworks and other masters of the cluster. */
export type MesosMembershipFact = FactOf<{
  masterStarted: { isLeader: boolean }
  leaderElected: { awaitedAgentCount: number }
  leaderCrashed: { hasStandby: boolean }
  registrySent: NoFields
  registryReceived: { wasLeader: boolean }
  standbyKeptWaiting: NoFields
  oldLeaderCorrected: { leader: string }
  oldTimerIgnored: NoFields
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
  agentMarkedDead: { agent: string }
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

/** The facts that agents and frameworks have in common. */
export type MesosFollowerFact = FactOf<{
  registrationConfirmed: { role: 'agent' | 'framework' }
  otherMasterIgnored: { role: 'agent' | 'framework'; leader: string }
}>

export type MesosAgentFact = FactOf<{
  agentRegistering: { total: Resources; taskCount: number; wasDropped: boolean }
  reportSent: { taskCount: number }
  taskStarted: { launch: TaskLaunch; isNewExecutor: boolean }
  oldLaunchIgnored: { launch: TaskLaunch }
  taskFinished: { launch: TaskLaunch }
  statusAcknowledged: { update: TaskStatusUpdate }
  executorStopped: { framework: string; killed: Names }
  agentShutDown: { taskCount: number }
  oldShutdownIgnored: NoFields
}>

export type MesosFrameworkFact = FactOf<{
  frameworkRegistering: { taskCount: number }
  configured: { refuse_us: Microseconds; suppresses: boolean }
  tasksSubmitted: { tasks: Names }
  schedulerStopped: NoFields

  duplicateOfferIgnored: NoFields
  offerLeftToUser: { parts: Parts }
  decisionStarted: { parts: Parts; think_us: Microseconds }
  /** `willSuppress` means that the framework suppresses offers later in the same step. */
  tasksPlaced: { launches: readonly TaskLaunch[]; willSuppress?: boolean; scheduler?: Architecture }
  declinedForLocality: { parts: Parts; task: string; prefers: Names }
  declinedAsUnusable: { parts: Parts; hasWaitingTasks: boolean }
  /** `agents` is null if the user declined the whole offer. */
  declinedByUser: { agents: Names | null }
  noTasksChosen: NoFields
  noOfferToAnswer: NoFields
  offerDiscarded: { requeued: Names; abandoned: Names }
  conflictReceived: { requeued: Names }
  /** `tasks` may now run on any agent. */
  localityWaitEnded: { tasks: Names; wait_us: Microseconds }

  offersToggledByUser: { wantsOffers: boolean }
  suppressSent: { scheduler: Architecture }
  reviveSent: { scheduler: Architecture }
  heartbeatAnswered: { hasLostReplies: boolean; hasMissedOffers: boolean }

  statusRecorded: { update: TaskStatusUpdate; agent: string; job: string | null }
  oldStatusIgnored: { update: TaskStatusUpdate; agent: string }
  taskRequeued: { task: string; agent: string }
  taskAbandoned: { task: string }
}>

export type MesosFact =
  | MesosAllocationFact
  | MesosMembershipFact
  | MesosFollowerFact
  | MesosAgentFact
  | MesosFrameworkFact

export type MesosContext = HandlerContext<MesosMessage, MesosTimer, MesosFact>
export type MesosRole<S> = Role<S, MesosMessage, MesosTimer, MesosCommand, MesosFact>
