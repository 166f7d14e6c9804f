import type { Microseconds } from '../../../engine/kernel/time.ts'
import type { Resources } from '../resources.ts'

// Four scheduler architectures run the same workload (Schwarzkopf et al., EuroSys 2013, section 3). They share the
// model of agents, tasks and results. They differ in which resources a scheduler sees and whether those resources are
// locked for it.

/** How long a scheduler needs to place the tasks of a job: a constant time plus a time per task. */
export interface SchedulerDecisionTime {
  readonly decision_us: Microseconds
  readonly perTask_us: Microseconds
  /**
   * The jobs that are already planned and need no more decision time. Used only with static partitioning. In the other
   * architectures, another framework can take the resources, so plans are not kept.
   */
  planned: string[] | undefined
}

/** Static partitioning: each framework has its own agents (CS162 slides 48 to 51). */
export interface StaticPartitionState {
  readonly kind: 'static'
  /** The framework that owns each agent. */
  owners: Record<string, string>
}

/** A task that a framework has submitted to the global scheduler. */
export interface TaskInGlobalQueue extends Resources {
  readonly framework: string
  readonly name: string
  readonly job: string | null
  readonly duration_us: Microseconds | null
  readonly prefers: readonly string[]
  /** Whether the scheduler's decision time for this task has elapsed. */
  decided: boolean
}

/** Global scheduling: one scheduler places the tasks of all frameworks (CS162 slides 54 to 56). */
export interface GlobalSchedulerState {
  readonly kind: 'global'
  /** The plan: the tasks in start order, each as `framework/task`. */
  readonly order: readonly string[]
  readonly thinking: SchedulerDecisionTime | undefined
  waiting: TaskInGlobalQueue[]
  /** Whether the scheduler is deciding on a job. Other jobs wait until it has finished. */
  busy: boolean
}

/**
 * Shared state: every framework sees all free resources and commits its placements. A conflict occurs if another
 * framework took the resources first.
 */
interface SharedStateScheduler {
  readonly kind: 'sharedState'
}

export type NonMesosSchedulerState = StaticPartitionState | GlobalSchedulerState | SharedStateScheduler
