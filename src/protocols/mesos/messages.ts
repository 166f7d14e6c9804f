import type { Microseconds } from '../../engine/kernel/time.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { RoleQuota } from './allocator/quota.ts'
import { type AgentResources, formatResources, type Resources } from './resources.ts'
import type { AgentSpec, FrameworkSpec, MesosTaskSpec } from './scenario/specs.ts'
import type { SchedulerState } from './schedulers/state.ts'
import type {
  FrameworkInfo,
  MasterRegistry,
  MesosTaskAttempt,
  MesosTaskPlacement,
  OfferReply,
  TaskLaunch,
  TerminalTaskState,
} from './state.ts'

/** A task launch that the user requests. The resource amounts are optional if the task is already queued. */
export interface UserRequestedTaskLaunch extends Partial<Resources> {
  readonly task: string
  readonly agent: string
  readonly duration_us: Microseconds | null
}

/** The status of a task attempt, as reported by an agent or the master. */
export interface TaskStatusUpdate extends MesosTaskAttempt {
  readonly state: 'running' | TerminalTaskState
}

/**
 * A task that its framework believes to be starting or running. `offer` is the ID of the offer that was used to launch
 * it.
 */
export interface TaskAssumedActive extends MesosTaskAttempt {
  readonly agent: string
  readonly offer: number
  /** Whether the framework has received the status update "running". */
  readonly runs: boolean
}

/** The contents of an offer, as sent in an `offer` message and repeated in heartbeats. */
export interface OfferPayload {
  readonly offer: number
  readonly parts: readonly AgentResources[]
  /** The tasks to launch on these resources. Set only by a global scheduler. */
  readonly tasks?: readonly MesosTaskPlacement[] | undefined
  /**
   * Set if many offers in a row have launched no task. This offer will probably fail too, so the simulation may end
   * without waiting for the answer.
   */
  readonly again: boolean
}

export type MesosMessage =
  // Messages between agents and the master
  | {
      readonly kind: 'registerAgent'
      readonly session: number
      readonly total: Resources
      readonly rack: string | null
      /** The tasks running on the agent. A new master has no other source for this information. */
      readonly tasks: readonly TaskLaunch[]
      /** The frameworks that have an executor on the agent. A new master needs these too. */
      readonly executors: Readonly<Record<string, FrameworkInfo>>
    }
  | { readonly kind: 'agentRegistered'; readonly session: number }
  /** An agent's periodic report: its running tasks and its unacknowledged status updates. */
  | {
      readonly kind: 'report'
      readonly session: number
      readonly tasks: readonly MesosTaskAttempt[]
      readonly updates: readonly TaskStatusUpdate[]
    }
  | { readonly kind: 'runTask'; readonly session: number; readonly launch: TaskLaunch; readonly info: FrameworkInfo }
  /**
   * Sent by an agent to the master, which forwards it to the framework. `session` is null if the master created the
   * update.
   */
  | {
      readonly kind: 'statusUpdate'
      readonly session: number | null
      readonly agent: string
      readonly update: TaskStatusUpdate
    }
  /** Sent by a framework to the master, which forwards it to the agent. */
  | {
      readonly kind: 'acknowledge'
      readonly session: number
      readonly agent: string
      readonly update: TaskStatusUpdate
    }
  | { readonly kind: 'shutdownFramework'; readonly framework: string }
  /** The master has dropped the agent. The agent kills its tasks and registers again, unless `stop` is set. */
  | { readonly kind: 'shutdownAgent'; readonly session: number; readonly stop: boolean }
  // Messages between frameworks and the master
  | {
      readonly kind: 'registerFramework'
      readonly info: FrameworkInfo
      readonly suppressed: boolean
      readonly wishes: number
      /** Whether the scheduler has restarted after a crash, which invalidates its earlier offers. */
      readonly failover: boolean
    }
  /** `scheduler` is set only if the scheduler architecture is not Mesos. */
  | { readonly kind: 'frameworkRegistered'; readonly scheduler?: SchedulerState['kind'] | undefined }
  /** Sends all of a framework's waiting tasks to the global scheduler. */
  | { readonly kind: 'handOver'; readonly tasks: readonly MesosTaskSpec[] }
  /**
   * The master's liveness check. It lists the framework's unanswered offers; `latest` is the highest offer ID so far.
   */
  | { readonly kind: 'heartbeat'; readonly offers: readonly OfferPayload[]; readonly latest: number }
  /** The reply to a heartbeat. It says whether the framework wants offers and which tasks it expects to be running. */
  | {
      readonly kind: 'alive'
      readonly suppressed: boolean
      readonly instructed: boolean
      readonly wishes: number
      readonly tasks: readonly TaskAssumedActive[]
    }
  | ({ readonly kind: 'offer' } & OfferPayload)
  | OfferReply
  | { readonly kind: 'rescind'; readonly offer: number; readonly again: boolean }
  /**
   * Sent only in the shared-state architecture: another framework has already taken the resources that were chosen for
   * these tasks.
   */
  | { readonly kind: 'conflict'; readonly offer: number; readonly tasks: readonly string[] }
  | { readonly kind: 'suppress'; readonly wishes: number }
  | { readonly kind: 'revive'; readonly wishes: number }
  /** Tells the scheduler of a removed framework to stop. The master repeats it until the framework answers. */
  | { readonly kind: 'teardown'; readonly epoch: number; readonly again: boolean }
  | { readonly kind: 'stopped' }
  // Messages about leadership
  /** Announces a new leader, with which all nodes must register. It models the notification from ZooKeeper. */
  | { readonly kind: 'newMaster'; readonly epoch: number; readonly again: boolean }
  /** The leader's heartbeat to the standby masters. It carries the registry, which every master stores. */
  | { readonly kind: 'registry'; readonly epoch: number; readonly registry: MasterRegistry }

export type MesosMessageOf<Kind extends MesosMessage['kind']> = Extract<MesosMessage, { kind: Kind }>

export type MesosTimer =
  /** `epoch` lets a master ignore timers left over from an earlier period as the leader. */
  | { readonly kind: 'allocate' | 'watch' | 'registrationTimeout'; readonly epoch: number }
  /**
   * Starts an allocation round immediately, because resources or demand have changed. Only the scheduler architectures
   * other than Mesos use it.
   */
  | { readonly kind: 'allocateNow' }
  /** The global scheduler has finished planning a job. */
  | { readonly kind: 'decided'; readonly tasks: readonly string[] }
  | { readonly kind: 'session' }
  | { readonly kind: 'failoverEnds'; readonly framework: string }
  | { readonly kind: 'offerTimeout'; readonly offer: number }
  | { readonly kind: 'filterEnds'; readonly framework: string; readonly filter: number }
  | { readonly kind: 'report' }
  | ({ readonly kind: 'taskEnds' } & MesosTaskAttempt)
  | { readonly kind: 'register' }
  | { readonly kind: 'patience'; readonly job: string }
  /** A framework's decision time for an offer has elapsed. */
  | { readonly kind: 'thought'; readonly offer: number }

export type MesosCommand =
  /** Starts the node. If `agent` or `framework` is given, the node is created from that description. */
  | {
      readonly do: 'start'
      readonly agent?: AgentSpec
      readonly framework?: FrameworkSpec
      readonly report_us?: Microseconds
    }
  // Commands for the master
  | { readonly do: 'allocate' }
  | { readonly do: 'setWeight'; readonly role: string; readonly weight: number }
  | { readonly do: 'setQuota'; readonly role: string; readonly quota: RoleQuota }
  | { readonly do: 'removeAgent'; readonly agent: string }
  | { readonly do: 'removeFramework'; readonly framework: string }
  // Commands for a framework
  | { readonly do: 'submit'; readonly tasks: readonly MesosTaskSpec[] }
  | {
      readonly do: 'accept'
      readonly launches: readonly UserRequestedTaskLaunch[]
      readonly refuse_us: Microseconds | null
    }
  | { readonly do: 'decline'; readonly agents: readonly string[] | null; readonly refuse_us: Microseconds | null }
  | { readonly do: 'revive' }
  | { readonly do: 'suppress' }
  | { readonly do: 'configure'; readonly refuse_us: Microseconds | null; readonly suppresses: boolean | null }
  // Commands for an agent
  | { readonly do: 'finish'; readonly framework: string; readonly task: string }

/** Returns the short label that the figure shows on a message. */
export function formatMesosMessage(message: MesosMessage): string {
  switch (message.kind) {
    case 'registerAgent':
      return `register(${formatResources(message.total)})`
    case 'registerFramework':
      return 'register'
    case 'newMaster':
      return 'new master'
    case 'agentRegistered':
    case 'frameworkRegistered':
      return 'registered'
    case 'report':
      return `report: ${formatCount(message.tasks.length, 'task')}`
    case 'offer':
      return `offer(${formatAgentList(message.parts)})`
    case 'accept':
      return `accept(${formatShortList(message.launches.map(({ task, agent }) => `${task} on ${agent}`))})`
    case 'decline':
      return message.agents === null ? 'decline' : `decline(${formatShortList(message.agents)})`
    case 'rescind':
      return 'rescind'
    case 'handOver':
      return `jobs: ${formatCount(message.tasks.length, 'task')}`
    case 'conflict':
      return `conflict(${formatShortList(message.tasks)})`
    case 'runTask':
      return `run(${message.launch.task})`
    case 'statusUpdate':
      return `${message.update.task}: ${message.update.state}`
    case 'acknowledge':
      return `ack(${message.update.task})`
    case 'shutdownFramework':
      return `shutdown(${message.framework})`
    case 'shutdownAgent':
      return message.stop ? 'shutdown' : 'register again'
    case 'heartbeat':
    case 'alive':
    case 'registry':
    case 'suppress':
    case 'revive':
    case 'teardown':
    case 'stopped':
      return message.kind
  }
}

/** Lists the agents of an offer, up to three: "S1, S2, S3 and 2 more". */
export function formatAgentList(parts: readonly AgentResources[]): string {
  return formatShortList(parts.map(({ agent }) => agent))
}

/** Lists up to three names and counts the rest: "A, B, C and 2 more". */
export function formatShortList(names: readonly string[]): string {
  const more = names.length - 3
  return more > 0 ? `${names.slice(0, 3).join(', ')} and ${more} more` : names.join(', ')
}
