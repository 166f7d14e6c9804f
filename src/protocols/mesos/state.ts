import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { createArray } from '../../engine/text/collections.ts'
import type { FrameworkShare } from './allocator/modules.ts'
import type { RoleQuota } from './allocator/quota.ts'
import type { SkippedFramework } from './allocator/round.ts'
import type { RankingReason } from './allocator/sorter.ts'
import { copyResources, type OfferedResourceList, type Resources, type ResourcesOnAgent } from './resources.ts'
import type { AllocationModuleName, FrameworkConfig } from './scenario/config.ts'
import type { NonMesosSchedulerState, SchedulerDecisionTime } from './schedulers/state.ts'

/** The name of the initial leader. It is the only master unless the scenario configures more. */
export const FIRST_MESOS_MASTER_NAME = 'master'
/** Returns "master", "master 2", "master 3" and so on. */
export const mesosMasterNames = (count: number): string[] =>
  createArray(count, (i) => (i === 0 ? FIRST_MESOS_MASTER_NAME : `${FIRST_MESOS_MASTER_NAME} ${i + 1}`))

/** One attempt of a framework to run a task. A lost task is retried with the next attempt number. */
export interface MesosTaskAttempt {
  readonly framework: string
  readonly task: string
  /** The first attempt to run a task has the number 1. */
  readonly attempt: number
}

export const isSameAttempt = (a: MesosTaskAttempt, b: MesosTaskAttempt): boolean =>
  a.framework === b.framework && a.task === b.task && a.attempt === b.attempt

/** Returns the entry of the list that describes the same attempt of the same task. */
export const findTaskAttempt = <T extends MesosTaskAttempt>(
  tasks: readonly T[] | undefined,
  attempt: MesosTaskAttempt,
): T | undefined => tasks?.find((task) => isSameAttempt(task, attempt))

/** The final state of an attempt. Mesos calls these TASK_FINISHED, TASK_KILLED and TASK_LOST. */
export type TerminalTaskState = 'finished' | 'killed' | 'lost'

// ---- Agents

/** A running task, as recorded by the agent that runs it. */
export interface TaskRunningOnAgent extends Omit<TaskLaunch, 'agent'> {
  /** The ID of the simulator's record of this attempt's start and end times. The run's result lists these times. */
  readonly operation: OperationId
  /** Fires when the task finishes. Null if the task runs until a finish action ends it. */
  readonly timer: TimerId | null
}

/** A status update that has not been acknowledged yet. The agent repeats it in every report. */
interface UnacknowledgedUpdate extends MesosTaskAttempt {
  readonly state: TerminalTaskState
  /** Number of times the update has been sent. */
  sent: number
}

export interface AgentState {
  role: 'agent'
  total: Resources
  rack: string | null
  /** Time between two reports to the master. */
  report_us: Microseconds
  /** The master that this agent considers the leader. `epoch` is that leader's election number. */
  master: string
  epoch: number
  /** Incremented each time the agent restarts, so that messages from an earlier session can be ignored. Starts at 1. */
  session: number
  registered: boolean
  /** Number of registration attempts in this session. */
  tries: number
  /** Whether the timer for the next report or registration attempt is set. */
  reporting: boolean
  /** The frameworks that have an executor on this agent, with the information that a new master needs about them. */
  executors: Record<string, FrameworkInfo>
  tasks: TaskRunningOnAgent[]
  updates: UnacknowledgedUpdate[]
  /** The latest attempt number started on this agent, by framework and task. Prevents starting an attempt twice. */
  started: Record<string, Record<string, number>>
}

/** Returns the attempt of a task that runs on the agent, or undefined if the task does not run there. */
export const findTaskRunningOnAgent = (
  { tasks }: AgentState,
  { framework, task }: Omit<MesosTaskAttempt, 'attempt'>,
): TaskRunningOnAgent | undefined => tasks.find((running) => running.framework === framework && running.task === task)

// ---- Frameworks

/** The information that the master and agents keep about a framework, even while its scheduler is disconnected. */
export interface FrameworkInfo {
  /** The framework's Mesos role, which can be given a weight. The default is `*`. */
  readonly group: string
  readonly weight: number
  /** How long the framework's tasks keep running after its scheduler disconnects. Null means no limit. */
  readonly failover_us: Microseconds | null
}

/** Returns whether `group` is the given role or one of its subroles. For example, `a/b` is a subrole of `a`. */
export const isWithinMesosRole = (group: string, role: string): boolean => `${group}/`.startsWith(`${role}/`)

/** A task as recorded by its framework's scheduler. */
export interface FrameworkTask extends Resources {
  readonly job: string | null
  /** Null if the task runs until a finish action ends it. */
  readonly duration_us: Microseconds | null
  /** The duration on an agent that does not store the task's input. */
  readonly remoteDuration_us?: Microseconds
  /** The agents that store the task's input. Empty if the task has no preference. */
  readonly prefers: readonly string[]
  state: 'waiting' | 'staging' | 'running' | 'finished' | 'killed' | 'failed'
  /** The agent on which the task was last launched. Null before the first launch. */
  agent: string | null
  /** Number of the latest attempt; 0 before the first launch. */
  attempt: number
  /** The ID of the offer with which the task was last launched. Null before the first launch. */
  offer: number | null
}

/** Returns whether a task has been launched and has not ended, as far as its framework knows. */
export const isTaskActive = ({ state }: FrameworkTask): boolean => state === 'staging' || state === 'running'

/** Returns a new object with only the `FrameworkInfo` fields. */
export const copyFrameworkInfo = ({ group, weight, failover_us }: FrameworkInfo): FrameworkInfo => ({
  group,
  weight,
  failover_us,
})

/** An offer that a framework has received and not answered yet. */
export interface ReceivedOffer {
  readonly id: number
  readonly parts: OfferedResourceList
  /**
   * The timer that models how long the scheduler needs to decide on this offer. The framework answers when it fires.
   */
  thought?: TimerId
}

export interface FrameworkState extends FrameworkInfo {
  role: 'framework'
  policy: FrameworkConfig['policy']
  /** How long a job waits for an agent that stores its input, if the policy is `delay`. */
  wait_us: Microseconds
  /** How long the master must wait before it offers declined resources to this framework again. */
  refuse_us: Microseconds
  /** Whether the framework suppresses offers while it has no waiting tasks. */
  suppresses: boolean
  /** Whether a `manual` framework answers offers by itself while it has no waiting tasks. */
  declinesWhenIdle?: boolean
  /** The user's answer to the next offer that arrives. */
  nextAnswer?: { readonly launches: readonly UserRequestedTaskLaunch[]; readonly refuse_us: Microseconds | null } | null
  /** The latest offer that `nextAnswer` answered. */
  offerAnsweredByUser?: number
  /** Maximum number of launches per offer. Null means as many as fit. */
  tasksPerOffer: number | null
  /** The master that this framework considers the leader. `epoch` is that leader's election number. */
  master: string
  epoch: number
  registered: boolean
  /** Number of registration attempts since the scheduler started or the leader changed. */
  tries: number
  /** The timer for sending the registration again if the master has not answered. Null if no attempt is pending. */
  retry: TimerId | null
  /** Whether the framework has asked the master to stop sending offers. */
  suppressed: boolean
  /**
   * Whether the user has sent a command to this framework since it last answered a heartbeat. If so, the framework may
   * now accept offers that it declined before.
   */
  instructed: boolean
  /**
   * The sequence number of the framework's latest request to stop offers (suppress) or resume them (revive). The master
   * uses it to ignore older requests that arrive late.
   */
  wishes: number
  /** All tasks by name, in the order of submission. */
  tasks: Record<string, FrameworkTask>
  /** Names of the tasks that are waiting for resources, in FIFO order. */
  queue: string[]
  /**
   * The jobs that are waiting for an agent that stores their input (delay scheduling). When a job's timer has fired, it
   * is set to null, and the job may run on any agent.
   */
  waits: Record<string, { readonly timer: TimerId | null }>
  /** Offers that the framework has not answered yet. */
  offers: ReceivedOffer[]
  /** IDs of the most recently received offers, used to ignore duplicates. */
  seen: number[]
  /**
   * Replies that the master may not have received. They are kept until a heartbeat shows that their offers are closed.
   */
  answers: OfferReply[]
  /** The scheduler's decision times. Undefined if it answers immediately. */
  thinking: SchedulerDecisionTime | undefined
  /** The scheduler architecture, as announced by the master. Undefined for the default, Mesos with resource offers. */
  scheduler: NonMesosSchedulerState['kind'] | undefined
}

/** A request to run a task attempt on an agent, with the resources that it needs. */
export interface TaskLaunch extends MesosTaskAttempt, Resources {
  readonly agent: string
  /** The job that the task belongs to. */
  readonly job: string | null
  readonly duration_us: Microseconds | null
}

/** Returns a new launch request with only the `TaskLaunch` fields of a task. */
export function toTaskLaunch(source: Omit<TaskLaunch, 'agent'>, agent: string): TaskLaunch {
  const { framework, task, job, attempt, duration_us } = source
  return { framework, task, job, attempt, agent, ...copyResources(source), duration_us }
}

/** A framework's reply to one or more offers. */
export type OfferReply =
  | {
      readonly kind: 'accept'
      readonly offers: readonly number[]
      readonly launches: readonly TaskLaunch[]
      /** How long the master must not offer the unused resources to this framework again. */
      readonly refuse_us: Microseconds
    }
  | {
      readonly kind: 'decline'
      readonly offers: readonly number[]
      /** The agents whose resources are declined. Null means all agents in the offers. */
      readonly agents: readonly string[] | null
      /**
       * Copied from the offer: true if many offers in a row have launched no task. The simulation may then end without
       * waiting for this reply.
       */
      readonly again: boolean
      readonly refuse_us: Microseconds
    }

// ---- The master

/** A task in the master's allocation state. Its resources stay allocated until its terminal status update arrives. */
export interface AllocatedTask extends Omit<TaskLaunch, 'agent'> {
  state: 'staging' | 'running'
  /**
   * The number of agent reports that did not list this task. From the second such report on, the master sends the
   * launch request again.
   */
  missing: number
}

/** An agent in the master's allocation state. Invariant: total = allocated + offered + free. */
export interface AgentTrackedByMaster {
  total: Resources
  rack: string | null
  session: number
  /**
   * `recovering`: a new master found the agent in the registry and waits for it to re-register. `lost`: the agent
   * stopped reporting. `removed`: the operator removed it.
   */
  state: 'active' | 'recovering' | 'lost' | 'removed'
  allocated: Resources
  offered: Resources
  free: Resources
  tasks: AllocatedTask[]
  /** How many times the master has checked for failed agents since it received this agent's last report. */
  silent: number
  /** The frameworks that have an executor on this agent. */
  executors: string[]
  /**
   * The operation that lasts as long as the agent is registered. Its start and end times are used to compute
   * utilization.
   */
  operation: OperationId
}

export interface FrameworkTrackedByMaster extends FrameworkInfo {
  /**
   * `recovering`: a new master has learned about the framework from the agents, and waits for the framework itself to
   * register again.
   */
  state: 'active' | 'recovering' | 'removed'
  suppressed: boolean
  /** Sequence number of the latest suppress or revive request that the master has received. */
  wishes: number
  /** Whether the scheduler answers heartbeats. A disconnected framework gets no offers. */
  connected: boolean
  /** Number of consecutive unanswered heartbeats. */
  silent: number
  /** Fires when the failover timeout expires. Null if the framework is connected or has no failover timeout. */
  failover: TimerId | null
  /** Tasks that the framework listed in its last heartbeat reply but that the master has no record of. */
  doubts: readonly string[]
  /** Total resources of the framework's tasks on all agents. */
  allocated: Resources
  /** Total resources in the framework's open offers. */
  offered: Resources
  /**
   * The number of allocations so far. An offer with resources on three agents counts as three. If two shares are equal,
   * the framework with fewer allocations goes first.
   */
  allocations: number
  /**
   * The framework's offer filters, by agent (NSDI 2011, section 3.2.3). Each declined offer creates a filter, which
   * stops the master from offering the same resources to this framework for a while.
   */
  filters: Record<string, OfferFilter[]>
}

/** An offer that has not been answered. */
export interface UnansweredOffer {
  readonly id: number
  readonly framework: string
  readonly operation: OperationId
  parts: ResourcesOnAgent[]
  timer: TimerId | null
  /** The tasks that a global scheduler has assigned to these resources. */
  readonly tasks: readonly MesosTaskPlacement[] | undefined
  /**
   * Set if many offers in a row have launched no task. This offer will probably fail too, so the simulation may end
   * without waiting for the answer.
   */
  readonly again: boolean
}

/** The assignment of a task to an agent. */
export interface MesosTaskPlacement {
  readonly task: string
  readonly agent: string
}

/**
 * Resources that a framework has declined on one agent. Until the filter expires, the master offers that agent to the
 * framework only if more than this amount is free.
 */
export interface OfferFilter extends Resources {
  readonly id: number
}

/** One decision of the allocation module: the shares of all frameworks and the resulting offer. */
export interface OfferAllocationDecision {
  readonly offer: number
  readonly picked: string
  readonly parts: OfferedResourceList
  /** The shares of all frameworks, in allocation order. */
  readonly standings: readonly FrameworkShare[]
  /** The frameworks that ranked higher but received no offer. */
  readonly passed: readonly SkippedFramework[]
  /** Why the picked framework ranked above the next one. Null if there was no next framework. */
  readonly reason: RankingReason | null
}

/** The state that must survive a master failure. The leader replicates it to all standby masters. */
export interface MasterRegistry {
  agents: Record<string, RegisteredAgent>
  /**
   * The frameworks that have registered. `removed`: the framework was told to stop. `stopped`: it has confirmed that it
   * stopped.
   */
  frameworks: Record<string, 'active' | 'removed' | 'stopped'>
  /** The weights that the operator has set, by role. */
  weights: Record<string, number>
  /** The quotas, by top-level role. */
  quotas: Record<string, RoleQuota>
}

interface RegisteredAgent {
  readonly session: number
  /**
   * `admitted`: the agent is a member, so a new master waits for it to re-register. `lost`: the agent was marked dead.
   * `removed`: the agent was shut down.
   */
  readonly state: 'admitted' | 'lost' | 'removed'
  /**
   * The operation that lasts as long as the agent is registered. Its start and end times are used to compute
   * utilization.
   */
  readonly operation: OperationId
}

export interface MesosMasterState {
  role: 'master'
  /** All masters, in the order in which they take over. */
  masters: readonly string[]
  /** Whether this master is the leader. Otherwise it is a standby. */
  leading: boolean
  /** The election number. It starts at 1 and increases with every new leader. */
  epoch: number
  /** How many times this master, as the new leader, has asked the agents and frameworks to register with it. */
  calls: number
  /** Standby only: number of consecutive missed heartbeats from the leader. */
  missed: number
  registry: MasterRegistry
  /** The nodes that watch ZooKeeper for leader changes: all agents and frameworks that the scenario starts with. */
  watchers: readonly string[]
  allocator: AllocationModuleName
  interval_us: Microseconds
  offerTimeout_us: Microseconds | null
  /** An agent with fewer free CPUs is not offered. */
  minOfferCpus?: number
  report_us: Microseconds
  /**
   * The frameworks that must register before a leader's first offer. `timeout` is null while the master is not waiting
   * for them. Undefined with `"registration": "inOrder"`.
   */
  registrationWait: { readonly frameworks: readonly string[]; timeout: TimerId | null } | undefined
  /** The frameworks in the order of the scenario's list. The `priority` allocator uses this order. */
  order: string[]
  agents: Record<string, AgentTrackedByMaster>
  /** The frameworks by name, in the order in which they registered. */
  frameworks: Record<string, FrameworkTrackedByMaster>
  offers: UnansweredOffer[]
  /** The ID of the next offer or filter. */
  nextId: number
  /** IDs of the most recently accepted offers, used to ignore duplicate replies. */
  accepted: number[]
  /**
   * The number of offers and allocation rounds in a row that launched no task. A change in the cluster resets it. It
   * does not affect allocation; it only tells the simulation when to stop.
   */
  fruitless: number
  /** The most recent allocation decisions, newest last. */
  ledger: OfferAllocationDecision[]
  /**
   * The state of an alternative scheduler architecture. Undefined means Mesos, which offers each resource to one
   * framework at a time.
   */
  scheduler: NonMesosSchedulerState | undefined
}

export type MesosNodeState = MesosMasterState | AgentState | FrameworkState

/** Maximum number of allocation decisions that the master keeps in `ledger`. */
export const MAX_LOGGED_ALLOCATION_DECISIONS = 12
/** Maximum number of offer IDs that a node remembers in order to detect duplicates. */
export const MAX_OFFER_IDS_FOR_DEDUPLICATION = 50
/** Maximum number of attempts per task. (Hadoop abandons a map task after four failures.) */
export const MAX_LAUNCH_ATTEMPTS = 8
/** Number of times a node sends an unanswered message before the run stops waiting for the answer. */
export const MAX_MESOS_SEND_ATTEMPTS = 10
/**
 * Limits the number of leader changes. A network that keeps losing heartbeats would otherwise cause elections forever.
 */
export const MAX_MASTER_EPOCH = 20
/** Maximum number of times an agent joins the cluster. An agent that is marked dead this often shuts down. */
export const MAX_JOINS_PER_AGENT = 10

/** Appends an item, then trims the list to its last `length` items. */
export function pushAndDropOldest<T>(list: T[], item: T, length: number): void {
  list.push(item)
  if (list.length > length) list.splice(0, list.length - length)
}

/** Copies a list of flat objects, because a message must not share objects with a node's state. */
export const shallowCopyEach = <T extends object>(items: readonly T[]): T[] => items.map((item) => ({ ...item }))

/** A task launch that the user requests. The resource amounts are optional if the task is already queued. */
export interface UserRequestedTaskLaunch extends Partial<Resources> {
  readonly task: string
  readonly agent: string
  readonly duration_us: Microseconds | null
}
