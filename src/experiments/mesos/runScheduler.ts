import { sum } from 'd3-array'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { UserOperation } from '../../engine/kernel/world.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { maxOverItems, namesOfItems } from '../../engine/text/collections.ts'
import { narratedMesosProtocol } from '../../narration/mesos/protocol.ts'
import { jobOfTask } from '../../protocols/mesos/framework/placement.ts'
import { getMesosOperationsAbout } from '../../protocols/mesos/result.ts'
import type { MesosConfig, SchedulerArchitecture } from '../../protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../protocols/mesos/scenario/specs.ts'
import { frameworkStateOf } from '../../protocols/mesos/world.ts'
import {
  createScenarioForWorkload,
  getSchedulerWorkloadByName,
  jobArrivalTimes,
  type SchedulerWorkloadSettings,
} from './schedulerWorkloads.ts'

/**
 * The four scheduler architectures. The first three are in the order of the lecture (CS162 slides 48 to 57). Shared
 * state was proposed after Mesos, so it comes last.
 */
export const SCHEDULER_ARCHITECTURES = [
  'static',
  'global',
  'mesos',
  'sharedState',
] as const satisfies SchedulerArchitecture[]

/** A time interval during which a framework holds a machine. */
interface MachineInterval {
  readonly machine: string
  readonly framework: string
  readonly from_us: Microseconds
  readonly to_us: Microseconds
}

export interface TaskExecutionInterval extends MachineInterval {
  /** The time at which the task arrived and began to wait. */
  readonly arrived_us: Microseconds
}

/** A task placement that failed because the machine was already taken. */
interface PlacementConflict {
  readonly machine: string
  readonly framework: string
  readonly at_us: Microseconds
}

/** The result of running a workload under one architecture. */
export interface SchedulerRunResult {
  readonly scheduler: SchedulerArchitecture
  readonly load: SchedulerWorkloadSettings['load']
  readonly machines: readonly string[]
  readonly tasks: readonly TaskExecutionInterval[]
  /** The tasks that count toward the mean waiting time: all tasks except those of a large batch job. */
  readonly awaited: readonly TaskExecutionInterval[]
  /** The intervals during which a machine is in an offer and unavailable to other frameworks. */
  readonly locked: readonly MachineInterval[]
  readonly conflicts: readonly PlacementConflict[]
  readonly figures: SchedulerMetrics
}

export interface SchedulerMetrics {
  /** The total task time divided by (machines × makespan). */
  readonly utilization: number
  readonly meanWait_s: number
  /** The time from the arrival of the first task to the end of the last task. */
  readonly makespan_s: number
  /**
   * The number of scheduling decisions. One decision is one placed job (static partitioning), one plan (global
   * scheduler), one answered offer (Mesos) or one commit (shared state).
   */
  readonly decisions: number
  readonly conflicts: number
}

/** Runs a workload in the simulation engine under one architecture. */
export function runSchedulerWorkload(
  scheduler: SchedulerArchitecture,
  workload: SchedulerWorkloadSettings,
): SchedulerRunResult {
  const scenario = createScenarioForWorkload(scheduler, workload)
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  run.toEnd()
  const arrivals = jobArrivalTimes(workload)
  const spanOf = ({ invoked_us, returned_us = run.kernel.now_us }: UserOperation) => ({
    from_us: invoked_us,
    to_us: returned_us,
  })
  const tasks = getMesosOperationsAbout(run.kernel, 'task').map((operation) => {
    const { agent, framework, task } = operation.description
    const arrived_us = arrivals.get(jobOfTask(frameworkStateOf(run.kernel, framework), task)) ?? 0
    return { machine: agent, framework, arrived_us, ...spanOf(operation) }
  })
  const locked: MachineInterval[] = []
  const conflicts: PlacementConflict[] = []
  let answers = 0
  for (const offer of getMesosOperationsAbout(run.kernel, 'offer')) {
    const { framework, resources } = offer.description
    const span = spanOf(offer)
    const answer = offer.result as { conflicts?: readonly { agent: string }[] } | undefined
    if (answer !== undefined) answers++
    for (const { agent } of answer?.conflicts ?? []) conflicts.push({ machine: agent, framework, at_us: span.to_us })
    if (scheduler === 'mesos' && span.to_us > span.from_us)
      for (const machine of Object.keys(resources)) locked.push({ machine, framework, ...span })
  }
  const jobs = new Set(tasks.map(({ framework, arrived_us }) => `${framework} ${arrived_us}`)).size
  const decisions = { static: jobs, global: 1, mesos: answers, sharedState: answers }[scheduler]
  const { batch } = getSchedulerWorkloadByName(workload.load)
  const awaited = tasks.filter(({ framework }) => framework !== batch)
  const machines = namesOfItems(toAgentSpecs((scenario.config as MesosConfig).agents))
  return {
    scheduler,
    load: workload.load,
    machines,
    tasks,
    awaited,
    locked,
    conflicts,
    figures: { ...measure(tasks, awaited, machines.length), decisions, conflicts: conflicts.length },
  }
}

function measure(tasks: readonly TaskExecutionInterval[], awaited: readonly TaskExecutionInterval[], machines: number) {
  const makespan_us = maxOverItems(tasks, ({ to_us }) => to_us)
  return {
    utilization: sum(tasks, ({ from_us, to_us }) => to_us - from_us) / (machines * makespan_us),
    meanWait_s: sum(awaited, ({ arrived_us, from_us }) => from_us - arrived_us) / awaited.length / 1e6,
    makespan_s: makespan_us / 1e6,
  }
}
