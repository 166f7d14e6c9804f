import type { Microseconds } from '../../engine/kernel/time.ts'
import { Run } from '../../engine/run/run.ts'
import type { MesosConfig, SchedulerName } from '../../protocols/mesos/config.ts'
import { mesos } from '../../protocols/mesos/protocol.ts'
import type { Description } from '../../protocols/mesos/result.ts'
import { agentSpecs } from '../../protocols/mesos/specs.ts'
import type { FrameworkState } from '../../protocols/mesos/state.ts'
import { arrivalsOf, loadOf, type Workload, workloadUnder } from './utilizationLoads.ts'

/** The four, in the order of the lecture (CS162 slides 48 to 57); the last one came after it. */
export const ARCHITECTURES = ['static', 'global', 'mesos', 'sharedState'] as const satisfies SchedulerName[]

/** Some time on a machine. */
export interface Span {
  readonly machine: string
  readonly framework: string
  readonly from_us: Microseconds
  readonly to_us: Microseconds
}

export interface TaskRun extends Span {
  /** When it came: until it ran, it waited. */
  readonly came_us: Microseconds
}

/** A task that found its machine taken. */
export interface Conflict {
  readonly machine: string
  readonly framework: string
  readonly at_us: Microseconds
}

/** What an architecture made of a workload. */
export interface Outcome {
  readonly scheduler: SchedulerName
  readonly load: Workload['load']
  readonly machines: readonly string[]
  readonly tasks: readonly TaskRun[]
  /** Those whose waiting counts. */
  readonly awaited: readonly TaskRun[]
  /** Machines that are in an offer, and nobody else's meanwhile. */
  readonly locked: readonly Span[]
  readonly conflicts: readonly Conflict[]
  readonly figures: Figures
}

export interface Figures {
  /** Work by machines times makespan. */
  readonly utilization: number
  readonly meanWait_s: number
  /** From the first task's coming to the last one's end. */
  readonly makespan_s: number
  /** How often somebody decided: a plan, a job on one's own machines, an offer, a commit. */
  readonly decisions: number
  readonly conflicts: number
}

/** Runs a workload through the engine, under one architecture. */
export function outcomeOf(scheduler: SchedulerName, workload: Workload): Outcome {
  const scenario = workloadUnder(scheduler, workload)
  const run = new Run(mesos, scenario)
  run.toEnd()
  const arrivals = arrivalsOf(workload)
  const tasks: TaskRun[] = []
  const locked: Span[] = []
  const conflicts: Conflict[] = []
  let answers = 0
  for (const { description, invoked_us, returned_us, result } of run.kernel.operations) {
    const what = description as Description
    const span = { from_us: invoked_us, to_us: returned_us ?? run.kernel.now_us }
    if (what.of === 'task') {
      const framework = run.kernel.state(what.framework) as FrameworkState
      const came_us = arrivals.get(framework.tasks[what.task]?.job ?? '') ?? 0
      tasks.push({ machine: what.agent, framework: what.framework, came_us, ...span })
    } else if (what.of === 'offer') {
      const answer = result as { conflicts?: readonly { agent: string }[] } | undefined
      if (answer !== undefined) answers++
      for (const { agent } of answer?.conflicts ?? [])
        conflicts.push({ machine: agent, framework: what.framework, at_us: span.to_us })
      if (scheduler === 'mesos' && span.to_us > span.from_us)
        for (const machine of Object.keys(what.resources)) locked.push({ machine, framework: what.framework, ...span })
    }
  }
  const jobs = new Set(tasks.map(({ framework, came_us }) => `${framework} ${came_us}`)).size
  const decisions = { static: jobs, global: 1, mesos: answers, sharedState: answers }[scheduler]
  const { batch } = loadOf(workload.load)
  const awaited = tasks.filter(({ framework }) => framework !== batch)
  const machines = agentSpecs((scenario.config as MesosConfig).agents).map(({ name }) => name)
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

function measure(tasks: readonly TaskRun[], awaited: readonly TaskRun[], machines: number) {
  const sum = (all: readonly TaskRun[], of: (task: TaskRun) => number) =>
    all.reduce((total, task) => total + of(task), 0)
  const makespan_us = Math.max(...tasks.map(({ to_us }) => to_us))
  return {
    utilization: sum(tasks, ({ from_us, to_us }) => to_us - from_us) / (machines * makespan_us),
    meanWait_s: sum(awaited, ({ came_us, from_us }) => from_us - came_us) / awaited.length / 1e6,
    makespan_s: makespan_us / 1e6,
  }
}
