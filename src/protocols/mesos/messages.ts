import type { Context } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { Quota } from './allocator/quota.ts'
import { type Part, type Resources, words } from './resources.ts'
import type { SchedulerState } from './schedulers/state.ts'
import type { AgentSpec, FrameworkSpec, TaskSpec } from './specs.ts'
import type { Answer, Attempt, Ending, FrameworkInfo, Launch, Placement, Registry } from './state.ts'

/** A task to be launched, as a user says it by hand. Amounts may be left out for a task that waits. */
export interface ManualLaunch extends Partial<Resources> {
  readonly task: string
  readonly agent: string
  readonly duration_us: Microseconds | null
}

/** How a task stands, as an agent or the master says it. */
export interface Update extends Attempt {
  readonly state: 'running' | Ending
}

/** A task that a framework takes to be running, with the offer that it was launched on. */
export interface Believed extends Attempt {
  readonly agent: string
  readonly offer: number
  /** Whether it has heard that the task runs. */
  readonly runs: boolean
}

/** An offer, as it is sent and as it is asked for again. */
export interface Offered {
  readonly offer: number
  readonly parts: readonly Part[]
  /** What is to run there, where a global scheduler has decided it. */
  readonly tasks?: readonly Placement[] | undefined
  /** Such offers have come back unused so often that nobody waits for what becomes of this one. */
  readonly again: boolean
}

export type MesosMessage =
  // Agents and the master
  | {
      readonly kind: 'registerAgent'
      readonly session: number
      readonly total: Resources
      readonly rack: string | null
      /** What it runs: a master that is new to it has no other source. */
      readonly tasks: readonly Launch[]
      /** Whose executors it has, for the same reason. */
      readonly executors: Readonly<Record<string, FrameworkInfo>>
    }
  | { readonly kind: 'agentRegistered'; readonly session: number }
  /** What an agent sends regularly: what it runs, and the updates that were not acknowledged. */
  | {
      readonly kind: 'report'
      readonly session: number
      readonly tasks: readonly Attempt[]
      readonly updates: readonly Update[]
    }
  | {
      readonly kind: 'runTask'
      readonly session: number
      readonly launch: Launch
      readonly info: FrameworkInfo
    }
  /** From the agent to the master, and on to the framework. No session: the master says it by itself. */
  | {
      readonly kind: 'statusUpdate'
      readonly session: number | null
      readonly agent: string
      readonly update: Update
    }
  /** Back from the framework to the master, and on to the agent. */
  | {
      readonly kind: 'acknowledge'
      readonly session: number
      readonly agent: string
      readonly update: Update
    }
  | { readonly kind: 'shutdownFramework'; readonly framework: string }
  /** The master does not count the agent any more: it kills its tasks, and joins again unless it is to stop. */
  | { readonly kind: 'shutdownAgent'; readonly session: number; readonly stop: boolean }
  // Frameworks and the master
  | {
      readonly kind: 'registerFramework'
      readonly info: FrameworkInfo
      readonly suppressed: boolean
      readonly wishes: number
      /** The scheduler is back after a crash; what it was offered before is void. */
      readonly failover: boolean
    }
  /** With the architecture, where it is not that of Mesos. */
  | { readonly kind: 'frameworkRegistered'; readonly scheduler?: SchedulerState['kind'] | undefined }
  /** All tasks that wait, for a global scheduler. */
  | { readonly kind: 'handOver'; readonly tasks: readonly TaskSpec[] }
  /** Are you there? With the offers, up to the latest one, that the master has no answer to. */
  | { readonly kind: 'heartbeat'; readonly offers: readonly Offered[]; readonly latest: number }
  /** I am, and this is what I want and what I believe to run. */
  | {
      readonly kind: 'alive'
      readonly suppressed: boolean
      readonly instructed: boolean
      readonly wishes: number
      readonly tasks: readonly Believed[]
    }
  | ({ readonly kind: 'offer' } & Offered)
  | Answer
  | { readonly kind: 'rescind'; readonly offer: number; readonly again: boolean }
  /** Shared state: what these tasks were to run on is taken by now. */
  | { readonly kind: 'conflict'; readonly offer: number; readonly tasks: readonly string[] }
  | { readonly kind: 'suppress'; readonly wishes: number }
  | { readonly kind: 'revive'; readonly wishes: number }
  /** The framework is removed: its scheduler stops. Said again until it answers. */
  | { readonly kind: 'teardown'; readonly epoch: number; readonly again: boolean }
  | { readonly kind: 'stopped' }
  // Masters
  /** A master leads from now on, and knows nobody: register. ZooKeeper tells everybody. */
  | { readonly kind: 'newMaster'; readonly epoch: number; readonly again: boolean }
  /** The leader lives; what all masters must know, in a log that each of them keeps. */
  | { readonly kind: 'registry'; readonly epoch: number; readonly registry: Registry }

export type MesosTimer =
  /** Of the leader with this number: it may have led before, and have such timers left. */
  | { readonly kind: 'allocate' | 'watch'; readonly epoch: number }
  /** Something has come free, and this architecture has no regular allocations to wait for. */
  | { readonly kind: 'allocateNow' }
  /** A global scheduler has thought about a job. */
  | { readonly kind: 'decided'; readonly tasks: readonly string[] }
  | { readonly kind: 'session' }
  | { readonly kind: 'failoverEnds'; readonly framework: string }
  | { readonly kind: 'offerTimeout'; readonly offer: number }
  | { readonly kind: 'filterEnds'; readonly framework: string; readonly filter: number }
  | { readonly kind: 'report' }
  | ({ readonly kind: 'taskEnds' } & Attempt)
  | { readonly kind: 'register' }
  | { readonly kind: 'patience'; readonly job: string }
  /** A framework has thought about an offer. */
  | { readonly kind: 'thought'; readonly offer: number }

export type MesosContext = Context<MesosMessage, MesosTimer>

export type MesosCommand =
  /** The node begins its work; with a description, it is new or begins anew. */
  | {
      readonly do: 'start'
      readonly agent?: AgentSpec
      readonly framework?: FrameworkSpec
      readonly report_us?: Microseconds
    }
  // To the master
  | { readonly do: 'allocate' }
  | { readonly do: 'setWeight'; readonly role: string; readonly weight: number }
  | { readonly do: 'setQuota'; readonly role: string; readonly quota: Quota }
  | { readonly do: 'removeAgent'; readonly agent: string }
  | { readonly do: 'removeFramework'; readonly framework: string }
  // To a framework
  | { readonly do: 'submit'; readonly tasks: readonly TaskSpec[] }
  | {
      readonly do: 'accept'
      readonly launches: readonly ManualLaunch[]
      readonly refuse_us: Microseconds | null
    }
  | {
      readonly do: 'decline'
      readonly agents: readonly string[] | null
      readonly refuse_us: Microseconds | null
    }
  | { readonly do: 'revive' }
  | { readonly do: 'suppress' }
  | {
      readonly do: 'configure'
      readonly refuse_us: Microseconds | null
      readonly suppresses: boolean | null
    }
  // To an agent
  | { readonly do: 'finish'; readonly framework: string; readonly task: string }

/** A message in the words of its capsule. */
export function label(message: MesosMessage): string {
  switch (message.kind) {
    case 'registerAgent':
      return `register(${words(message.total)})`
    case 'registerFramework':
      return 'register'
    case 'newMaster':
      return 'new master'
    case 'agentRegistered':
    case 'frameworkRegistered':
      return 'registered'
    case 'report':
      return message.tasks.length === 1 ? 'report: 1 task' : `report: ${message.tasks.length} tasks`
    case 'offer':
      return `offer(${agentList(message.parts)})`
    case 'accept':
      return `accept(${shortList(message.launches.map(({ task, agent }) => `${task} on ${agent}`))})`
    case 'decline':
      return message.agents === null ? 'decline' : `decline(${shortList(message.agents)})`
    case 'rescind':
      return 'rescind'
    case 'handOver':
      return message.tasks.length === 1 ? 'jobs: 1 task' : `jobs: ${message.tasks.length} tasks`
    case 'conflict':
      return `conflict(${shortList(message.tasks)})`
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

/** What is launched, as it fits beside a line of the listing: "task 1 on S1, task 2 on S2", or "7 tasks". */
export function besideLine(launches: readonly { readonly task: string; readonly agent: string }[]): string {
  return launches.length > 2
    ? `${launches.length} tasks`
    : launches.map(({ task, agent }) => `${task} on ${agent}`).join(', ')
}

/** A task with the job that it belongs to: "task 3 (job 1)". */
export function taskWords({ task, job }: { readonly task: string; readonly job: string | null }): string {
  return job === null ? task : `${task} (${job})`
}

/** A task in a sentence, with a noun or an article if its name needs one: "task 1", "the large task", "task m0". */
export function formatTask(name: string): string {
  if (/^task\b|^\p{L}+ \d/iu.test(name)) return name
  return /\btask\b/i.test(name) ? `the ${name}` : `task ${name}`
}

/** "S1, S2, S3", cut after the third. */
export function agentList(parts: readonly Part[]): string {
  return shortList(parts.map(({ agent }) => agent))
}

/** A list of names, cut after the third. */
export function shortList(names: readonly string[]): string {
  const more = names.length - 3
  return more > 0 ? `${names.slice(0, 3).join(', ')} and ${more} more` : names.join(', ')
}
