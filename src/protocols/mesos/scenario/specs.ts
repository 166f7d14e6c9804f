import { type Microseconds, secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { createArray, namesOfItems } from '../../../engine/text/collections.ts'
import type { RoleQuota } from '../allocator/quota.ts'
import { copyResources, copySpecifiedResourceAmounts, type Resources } from '../resources.ts'
import type { SchedulerDecisionTime } from '../schedulers/state.ts'
import { type AgentState, FIRST_MESOS_MASTER_NAME, type FrameworkState, type FrameworkTask } from '../state.ts'
import type { FrameworkConfig, MesosAgentConfig, MesosConfig, MesosTaskConfig, QuotaConfig } from './config.ts'

// Converts a scenario's config into full node descriptions, with numbered names and times in microseconds.

/** The description of a machine that joins the cluster. */
export interface AgentSpec extends Resources {
  readonly name: string
  readonly rack: string | null
}

/** The description of one task of a framework. */
export interface MesosTaskSpec extends Resources {
  readonly name: string
  readonly job: string | null
  readonly duration_us: Microseconds | null
  readonly remoteDuration_us?: Microseconds
  readonly prefers: readonly string[]
}

/** The settings and initial tasks of a framework. */
export type FrameworkSpec = Readonly<ReturnType<typeof toFrameworkSpec>>

/** Converts seconds to microseconds, and an omitted value to null. */
export const secondsToMicrosecondsOrNull = (seconds: number | undefined): Microseconds | null =>
  seconds === undefined ? null : secondsToMicroseconds(seconds)

/** Returns the agents that a scenario starts with. */
export function toAgentSpecs(agents: MesosConfig['agents']): AgentSpec[] {
  if (Array.isArray(agents)) return (agents as readonly MesosAgentConfig[]).map(toAgentSpec)
  const { count, ...each } = agents as { count: number } & Resources
  return createArray(count, (i) => ({ name: `S${i + 1}`, ...copyResources(each), rack: null }))
}

export function toAgentSpec({ name, rack, ...total }: MesosAgentConfig): AgentSpec {
  return { name, ...copyResources(total), rack: rack ?? null }
}

/** Converts a quota from the config. Resource kinds that it omits are neither guaranteed nor limited. */
export function toRoleQuota({ limit = {}, ...guarantee }: QuotaConfig): RoleQuota {
  return { guarantee: copySpecifiedResourceAmounts(guarantee), limit: copySpecifiedResourceAmounts(limit) }
}

/** Converts a framework from the config. If it sets no decision times, it gets those of the whole `cluster`. */
export function toFrameworkSpec(config: FrameworkConfig, cluster: MesosConfig) {
  return {
    name: config.name,
    group: config.role,
    weight: config.weight,
    policy: config.policy,
    wait_us: secondsToMicroseconds(config.wait_s),
    refuse_us: secondsToMicroseconds(config.refuse_s),
    suppresses: config.suppresses,
    ...(config.declines_when_idle && { declinesWhenIdle: true }),
    tasksPerOffer: config.tasksPerOffer ?? null,
    failover_us: secondsToMicrosecondsOrNull(config.failover_timeout_s),
    tasks: toMesosTaskSpecs(config.tasks),
    thinking: schedulerDecisionTimeFromConfig({
      decision_s: config.decision_s ?? cluster.decision_s,
      per_task_s: config.per_task_s ?? cluster.per_task_s,
      scheduler: cluster.scheduler,
    }),
  }
}

/**
 * Returns the scheduler's decision times, or undefined if decisions take no time. With static partitioning, the result
 * also has a `planned` list, because each job is planned only once.
 */
export function schedulerDecisionTimeFromConfig({
  decision_s = 0,
  per_task_s = 0,
  scheduler,
}: Pick<MesosConfig, 'decision_s' | 'per_task_s' | 'scheduler'>): SchedulerDecisionTime | undefined {
  if (decision_s === 0 && per_task_s === 0) return undefined
  const times = { decision_us: secondsToMicroseconds(decision_s), perTask_us: secondsToMicroseconds(per_task_s) }
  return { ...times, planned: scheduler === 'static' ? [] : undefined }
}

/**
 * Expands each entry with a `count` into that many tasks. Unnamed tasks are numbered from `before` + 1, where `before`
 * is the number of tasks that the framework already has.
 */
export function toMesosTaskSpecs(tasks: readonly MesosTaskConfig[], before = 0): MesosTaskSpec[] {
  const specs: MesosTaskSpec[] = []
  for (const { name, job, duration_s, remote_duration_s, prefers, count, ...needs } of tasks) {
    for (const numbered of generateTaskNames(name, count, before + specs.length)) {
      const duration_us = secondsToMicrosecondsOrNull(duration_s)
      specs.push({
        name: numbered,
        job: job ?? null,
        ...copyResources(needs),
        duration_us,
        ...(remote_duration_s && { remoteDuration_us: secondsToMicroseconds(remote_duration_s) }),
        prefers: [...prefers],
      })
    }
  }
  return specs
}

/**
 * Returns `count` numbered task names. For a count of 2, "task 4" gives "task 4" and "task 5", and "map" gives "map 1"
 * and "map 2". Without a name, the first name is "task N", where N is `before` + 1.
 */
export function generateTaskNames(name: string | undefined, count: number, before: number): string[] {
  if (name !== undefined && count === 1) return [name]
  const [, stem, first] = /^(.*?)(\d{1,6})?$/.exec(name ?? `task ${before + 1}`) as RegExpExecArray
  const spaced = first === undefined ? `${stem} ` : (stem as string)
  return createArray(count, (i) => `${spaced}${Number(first ?? 1) + i}`)
}

/** Returns the state of an agent that has not registered yet. */
export function createAgentState({ rack, ...total }: AgentSpec, report_us: Microseconds): AgentState {
  return {
    role: 'agent',
    total: copyResources(total),
    rack,
    report_us,
    master: FIRST_MESOS_MASTER_NAME,
    epoch: 1,
    session: 0,
    registered: false,
    tries: 0,
    reporting: false,
    executors: {},
    tasks: [],
    updates: [],
    started: {},
  }
}

/** Returns the state of a framework that has not registered yet. */
export function createFrameworkState({ name: _name, tasks, thinking, ...settings }: FrameworkSpec): FrameworkState {
  return {
    role: 'framework',
    ...settings,
    master: FIRST_MESOS_MASTER_NAME,
    epoch: 1,
    registered: false,
    tries: 0,
    retry: null,
    suppressed: settings.policy !== 'manual' && settings.suppresses && tasks.length === 0,
    instructed: false,
    wishes: 0,
    tasks: Object.fromEntries(tasks.map((task) => [task.name, createFrameworkTask(task)])),
    queue: namesOfItems(tasks),
    waits: {},
    offers: [],
    seen: [],
    answers: [],
    thinking: thinking && { ...thinking },
    scheduler: undefined,
  }
}

export function createFrameworkTask({
  job,
  duration_us,
  remoteDuration_us,
  prefers,
  ...needs
}: MesosTaskSpec): FrameworkTask {
  return {
    job,
    ...copyResources(needs),
    duration_us,
    ...(remoteDuration_us && { remoteDuration_us }),
    prefers: [...prefers],
    state: 'waiting',
    agent: null,
    attempt: 0,
    offer: null,
  }
}
