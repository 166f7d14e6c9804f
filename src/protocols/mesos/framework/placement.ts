import { unwrapDraftForReading } from '../../../engine/record/draft.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../collections.ts'
import { type OfferedResourceList, type Resources, resourcesFit, subtractResources } from '../resources.ts'
import type { FrameworkState, FrameworkTask } from '../state.ts'

/** The tasks that a scheduler chooses for an offer. */
export interface TaskLaunchPlan {
  readonly launches: readonly {
    readonly task: string
    readonly agent: string
    /** Whether the agent stores the task's input. */
    readonly isLocal: boolean
  }[]
  /** Tasks that fit the offer but are waiting for a preferred agent (delay scheduling; CS162 slide 61). */
  readonly waiting: readonly string[]
  /** Whether planning stopped at the `tasksPerOffer` limit, although more tasks may fit. */
  readonly atLimit: boolean
}

/** Returns the name of a task's job. All tasks without a job are treated as one job named "". */
export const jobOfTask = ({ tasks }: Pick<FrameworkState, 'tasks'>, task: string): string => tasks[task]?.job ?? ''

/** The part of a framework's state that `planTaskLaunches` reads. */
export type TaskLaunchPlanInput = Pick<
  FrameworkState,
  'policy' | 'wait_us' | 'tasksPerOffer' | 'queue' | 'tasks' | 'waits'
>

/**
 * Chooses the tasks to launch on an offer, one job at a time (Zaharia et al., EuroSys 2010, algorithms 1 and 2).
 *
 * A task goes to an agent that stores its input, if the offer includes one. Otherwise, the greedy policy uses any agent
 * at once, and the delay policy does so only after the job has waited.
 *
 * Tasks that can run anywhere are spread over the agents in round-robin order.
 */
export function planTaskLaunches(planner: TaskLaunchPlanInput, parts: OfferedResourceList): TaskLaunchPlan {
  const { policy, wait_us, tasksPerOffer } = planner
  const tasks = unwrapDraftForReading(planner.tasks)
  const offer = new RemainingOffer(parts)
  const launches: TaskLaunchPlan['launches'][number][] = []
  const waiting: string[] = []
  const limit = tasksPerOffer ?? Number.POSITIVE_INFINITY
  for (const [job, names] of waitingTasksByJob(unwrapDraftForReading(planner.queue), tasks)) {
    const elsewhere: string[] = []
    for (const name of names) {
      if (launches.length >= limit) return { launches, waiting, atLimit: true }
      const agent = offer.take(tasks[name] as FrameworkTask, 'preferred')
      if (agent === undefined) elsewhere.push(name)
      else launches.push({ task: name, agent, isLocal: true })
    }
    const hasLocal = elsewhere.length < names.length
    // A job's timer is null once the job has waited long enough to run on any agent.
    const takesAny = policy !== 'delay' || wait_us === 0 || (planner.waits[job]?.timer === null && !hasLocal)
    for (const name of elsewhere) {
      if (launches.length >= limit) return { launches, waiting, atLimit: true }
      if (offer.isUsedUp) return { launches, waiting, atLimit: false }
      const task = tasks[name] as FrameworkTask
      if (task.prefers.length > 0 && !takesAny) {
        if (offer.canFit(task)) waiting.push(name)
        continue
      }
      const agent = offer.take(task, 'any')
      if (agent !== undefined) launches.push({ task: name, agent, isLocal: false })
    }
  }
  return { launches, waiting, atLimit: false }
}

/** Groups the waiting tasks by job, in queue order. */
function waitingTasksByJob(queue: readonly string[], tasks: Readonly<FrameworkState['tasks']>): Map<string, string[]> {
  const jobs = new Map<string, string[]>()
  for (const name of queue) {
    const job = jobOfTask({ tasks }, name)
    getOrCompute(jobs, job, () => []).push(name)
  }
  return jobs
}

/** The resources that remain of an offer while tasks are being placed. */
class RemainingOffer {
  readonly #agents: readonly string[]
  readonly #left: Map<string, Resources>
  /** Index of the agent at which the next round-robin search starts. */
  #nextIndex = 0

  constructor(parts: OfferedResourceList) {
    this.#agents = parts.map(({ agent }) => agent)
    this.#left = indexItemsBy(parts, (part) => part.agent)
  }

  get isUsedUp(): boolean {
    return this.#left.size === 0
  }

  /**
   * Reserves resources for a task and returns the chosen agent. Returns undefined if the task fits on no eligible
   * agent.
   */
  take(task: FrameworkTask, which: 'preferred' | 'any'): string | undefined {
    const agent = which === 'preferred' ? task.prefers.find((prefer) => this.#fits(task, prefer)) : this.#next(task)
    if (agent === undefined) return undefined
    const left = subtractResources(this.#left.get(agent) as Resources, task)
    if (left.cpus > 0 && left.mem_gb > 0) this.#left.set(agent, left)
    else this.#left.delete(agent)
    this.#nextIndex = this.#agents.indexOf(agent) + 1
    return agent
  }

  canFit(task: FrameworkTask): boolean {
    return this.#next(task) !== undefined
  }

  #next(task: FrameworkTask): string | undefined {
    if (this.#left.size === 0) return undefined
    const { length } = this.#agents
    for (let i = 0; i < length; i++) {
      const agent = this.#agents[(this.#nextIndex + i) % length] as string
      if (this.#fits(task, agent)) return agent
    }
    return undefined
  }

  #fits(task: FrameworkTask, agent: string): boolean {
    const left = this.#left.get(agent)
    return left !== undefined && resourcesFit(task, left)
  }
}
