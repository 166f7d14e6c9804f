import type { FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { RoleQuota } from './allocator/quota.ts'
import { formatResourcesInWords, type OfferedResourceList, type Resources } from './resources.ts'
import type { AgentSpec, FrameworkSpec, MesosTaskSpec } from './scenario/specs.ts'
import type { NonMesosSchedulerState } from './schedulers/state.ts'
import {
  type FrameworkInfo,
  type MasterRegistry,
  type MesosTaskAttempt,
  type MesosTaskPlacement,
  type OfferReply,
  shallowCopyEach,
  type TaskLaunch,
  type TerminalTaskState,
  type UserRequestedTaskLaunch,
} from './state.ts'

/** The status of a task attempt, as reported by an agent or the master. */
export interface TaskStatusUpdate extends MesosTaskAttempt {
  readonly state: 'running' | TerminalTaskState
}

/**
 * A task that its framework believes to be starting or running. `offer` is the ID of the offer that was used to launch
 * it.
 */
export interface TaskBelievedActive extends MesosTaskAttempt {
  readonly agent: string
  readonly offer: number
  /** Whether the framework has received the status update "running". */
  readonly runs: boolean
}

/** The contents of an offer, as sent in an `offer` message and repeated in heartbeats. */
export interface OfferPayload {
  readonly offer: number
  readonly parts: OfferedResourceList
  /** The tasks to launch on these resources. Set only by a global scheduler. */
  readonly tasks?: readonly MesosTaskPlacement[]
  /**
   * Set if many offers in a row have launched no task. This offer will probably fail too, so the simulation may end
   * without waiting for the answer.
   */
  readonly again: boolean
}

/** Returns a deep copy, because a message must not share objects with a node's state. */
export const copyOfferPayload = ({ offer, parts, tasks, again }: OfferPayload): OfferPayload => ({
  offer,
  again,
  parts: shallowCopyEach(parts),
  tasks: tasks && shallowCopyEach(tasks),
})

/** Turns a table of variants into a union of read-only objects, whose field `Tag` holds the name of the variant. */
type TaggedUnion<Tag extends string, Variants> = {
  [Name in keyof Variants]: Readonly<Record<Tag, Name> & Variants[Name]>
}[keyof Variants]

interface AgentMessages {
  registerAgent: {
    session: number
    total: Resources
    rack: string | null
    /** The tasks running on the agent. A new master has no other source for this information. */
    tasks: readonly TaskLaunch[]
    /** The frameworks that have an executor on the agent, so that a new master learns about them. */
    executors: Readonly<Record<string, FrameworkInfo>>
  }
  agentRegistered: { session: number }
  /** An agent's periodic report: its running tasks and its unacknowledged status updates. */
  report: { session: number; tasks: readonly MesosTaskAttempt[]; updates: readonly TaskStatusUpdate[] }
  runTask: { session: number; launch: TaskLaunch; info: FrameworkInfo }
  /**
   * Sent by an agent to the master, which forwards it to the framework. `session` is null if the master created the
   * update.
   */
  statusUpdate: { session: number | null; agent: string; update: TaskStatusUpdate }
  /** Confirms a status update. A framework sends it to the master, which forwards it to the agent. */
  acknowledge: { session: number; agent: string; update: TaskStatusUpdate }
  shutdownFramework: { framework: string }
  /** The master has dropped the agent. The agent kills its tasks and registers again, unless `stop` is set. */
  shutdownAgent: { session: number; stop: boolean }
}

/**
 * The messages between frameworks and the master. In these messages, `wishes` is the sequence number of the framework's
 * latest request to stop offers (suppress) or resume them (revive).
 */
interface FrameworkMessages {
  /** `failover` is true if the scheduler has restarted after a crash, which invalidates its earlier offers. */
  registerFramework: { info: FrameworkInfo; suppressed: boolean; wishes: number; failover: boolean }
  /** `scheduler` is set only if the scheduler architecture is not Mesos. */
  frameworkRegistered: { scheduler?: NonMesosSchedulerState['kind'] }
  /** Sends all of a framework's waiting tasks to the global scheduler. */
  handOver: { tasks: readonly MesosTaskSpec[] }
  /**
   * The master's liveness check. It lists the framework's unanswered offers; `latest` is the highest offer ID so far.
   */
  heartbeat: { offers: readonly OfferPayload[]; latest: number }
  /** The reply to a heartbeat. It says whether the framework wants offers and which tasks it expects to be running. */
  alive: { suppressed: boolean; instructed: boolean; wishes: number; tasks: readonly TaskBelievedActive[] }
  offer: OfferPayload
  rescind: { offer: number; again: boolean }
  /**
   * Sent only in the shared-state architecture: another framework has already taken the resources that were chosen for
   * these tasks.
   */
  conflict: { offer: number; tasks: readonly string[] }
  suppress: { wishes: number }
  revive: { wishes: number }
  /** Tells the scheduler of a removed framework to stop. The master repeats it until the framework answers. */
  teardown: { epoch: number; again: boolean }
  stopped: FactWithoutFields
}

interface LeadershipMessages {
  /** Announces a new leader, with which all nodes must register. It models the notification from ZooKeeper. */
  newMaster: { epoch: number; again: boolean }
  /** The leader's heartbeat to the standby masters. It carries the registry, which every master stores. */
  registry: { epoch: number; registry: MasterRegistry }
}

export type MesosMessage = TaggedUnion<'kind', AgentMessages & FrameworkMessages & LeadershipMessages> | OfferReply

/** The periodic messages that show that a node is alive. */
export const MESOS_HEARTBEAT_KINDS: ReadonlySet<MesosMessage['kind']> = new Set([
  'report',
  'heartbeat',
  'alive',
  'registry',
])

export type MesosMessageOf<Kind extends MesosMessage['kind']> = Extract<MesosMessage, { kind: Kind }>

/** A master ignores a timer whose `epoch` shows that it was set during an earlier period as the leader. */
export type MesosTimer = TaggedUnion<
  'kind',
  {
    allocate: { epoch: number }
    /** Starts the master's periodic failure detection. */
    watch: { epoch: number }
    registrationTimeout: { epoch: number }
    /**
     * Starts an allocation round immediately, because resources or demand have changed. Only the scheduler
     * architectures other than Mesos use it.
     */
    allocateNow: FactWithoutFields
    /** The global scheduler has finished planning a job. */
    decided: { tasks: readonly string[] }
    /** The leader sends its next heartbeat, or a standby checks whether the leader has failed. */
    session: FactWithoutFields
    failoverEnds: { framework: string }
    offerTimeout: { offer: number }
    filterEnds: { framework: string; filter: number }
    report: FactWithoutFields
    taskEnds: MesosTaskAttempt
    register: FactWithoutFields
    /** A job has waited long enough for an agent that stores its input. */
    patience: { job: string }
    /** A framework's decision time for an offer has elapsed. */
    thought: { offer: number }
  }
>

export type MesosCommand = TaggedUnion<
  'do',
  {
    /** Starts the node. If `agent` or `framework` is given, the node is created from that description. */
    start: { agent?: AgentSpec; framework?: FrameworkSpec; report_us?: Microseconds }
    /** Tells an agent or a framework which master leads now. */
    followLeader: { master: string; epoch: number }
    // Commands for the master
    allocate: FactWithoutFields
    setWeight: { role: string; weight: number }
    setQuota: { role: string; quota: RoleQuota }
    removeAgent: { agent: string }
    removeFramework: { framework: string }
    // Commands for a framework
    submit: { tasks: readonly MesosTaskSpec[] }
    accept: { launches: readonly UserRequestedTaskLaunch[]; refuse_us: Microseconds | null; isOnArrival?: boolean }
    decline: { agents: readonly string[] | null; refuse_us: Microseconds | null }
    revive: FactWithoutFields
    suppress: FactWithoutFields
    configure: { refuse_us: Microseconds | null; suppresses: boolean | null }
    // Commands for an agent
    finish: { framework: string; task: string }
  }
>

export type MesosCommandOf<Verb extends MesosCommand['do']> = Extract<MesosCommand, { do: Verb }>

/** Returns the short label of a message. */
export function formatMesosMessage(message: MesosMessage, nameOf = ({ task }: MesosTaskAttempt) => task): string {
  switch (message.kind) {
    case 'registerAgent':
      return `register(${formatResourcesInWords(message.total)})`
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
      return `offer(${formatAgentNamesInOffer(message.parts)})`
    case 'accept':
      return `accept(${formatTruncatedNameList(message.launches.map((one) => `${nameOf(one)} on ${one.agent}`))})`
    case 'decline':
      return message.agents === null ? 'decline' : `decline(${formatTruncatedNameList(message.agents)})`

    case 'handOver':
      return `jobs: ${formatCount(message.tasks.length, 'task')}`
    case 'conflict':
      return `conflict(${formatTruncatedNameList(message.tasks)})`
    case 'runTask':
      return `run(${nameOf(message.launch)})`
    case 'statusUpdate':
      return `${nameOf(message.update)}: ${message.update.state}`
    case 'acknowledge':
      return `ack(${nameOf(message.update)})`
    case 'shutdownFramework':
      return `shutdown(${message.framework})`
    case 'shutdownAgent':
      return message.stop ? 'shutdown' : 'register again'
    default:
      return message.kind
  }
}

/** Lists the agents of an offer, up to three: "S1, S2, S3 and 2 more". */
export function formatAgentNamesInOffer(parts: OfferedResourceList): string {
  return formatTruncatedNameList(parts.map(({ agent }) => agent))
}

/** Lists up to three names and counts the rest: "A, B, C and 2 more". */
export function formatTruncatedNameList(names: readonly string[]): string {
  const more = names.length - 3
  return more > 0 ? `${names.slice(0, 3).join(', ')} and ${more} more` : names.join(', ')
}
