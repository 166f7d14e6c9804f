import { RandomStream } from '../../../engine/kernel/random.ts'
import { type Microseconds, millisecondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { descendingBy } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../collections.ts'
import { addResources, copyResources, type Resources, resourcesFit, subtractResources } from '../resources.ts'
import type { MesosScenario, MesosTaskConfig } from '../scenario/config.ts'
import { toAgentSpecs, toMesosTaskSpecs } from '../scenario/specs.ts'
import { qualifiedTaskId } from './assign.ts'

/** A task that the global scheduler knows in advance, with its arrival time. */
export interface TaskKnownInAdvance extends Resources {
  readonly key: string
  readonly arrives_us: Microseconds
  readonly duration_us: Microseconds
}

/** Maximum number of attempts to improve a plan. Each attempt simulates the whole plan. */
const MAX_SEARCH_ITERATIONS = 400
/** Limits the time spent on improving a plan: attempts × tasks² × agents stays below this number. */
const MAX_SEARCH_WORK = 4_000_000

/**
 * Caches the global scheduler's task order for each scenario. Computing the order is slow, and every master in every
 * run of the scenario needs the same order.
 */
const planCache = new WeakMap<Scenario, readonly string[]>()

/**
 * Returns the start order for all tasks of a scenario, including tasks that its actions submit later (CS162 slides 54
 * to 56).
 */
export function planGlobalTaskOrder(scenario: MesosScenario): readonly string[] {
  return getOrCompute(planCache, scenario, () =>
    optimizeTaskOrder(collectPlannedTasks(scenario), toAgentSpecs(scenario.config.agents)),
  )
}

function collectPlannedTasks({ config, actions }: MesosScenario): TaskKnownInAdvance[] {
  const counts = new Map<string, number>()
  const addTasks = (framework: string, tasks: readonly MesosTaskConfig[], at_ms: number): TaskKnownInAdvance[] => {
    const before = counts.get(framework) ?? 0
    const specs = toMesosTaskSpecs(tasks, before)
    counts.set(framework, before + specs.length)
    return specs.map((task) => ({
      key: qualifiedTaskId(framework, task.name),
      ...copyResources(task),
      arrives_us: millisecondsToMicroseconds(at_ms),
      // A task without a duration holds its resources forever.
      duration_us: task.duration_us ?? Number.MAX_SAFE_INTEGER / 4,
    }))
  }
  return [
    ...config.frameworks.flatMap(({ name, tasks }) => addTasks(name, tasks, 0)),
    ...actions.flatMap((action) => {
      const at_ms = action.at_ms ?? 0
      if (action.do === 'submit') return addTasks(action.framework, [action.task], at_ms)
      const added = action.do === 'addFramework' ? action.framework : undefined
      return added === undefined ? [] : addTasks(added.name, added.tasks, at_ms)
    }),
  ]
}

/**
 * Returns a start order in which all tasks finish early (a short makespan). It first sorts the tasks from longest to
 * shortest. Then it repeatedly moves a random task, and keeps the change unless the order gets worse. The result may
 * not be optimal.
 */
export function optimizeTaskOrder(tasks: readonly TaskKnownInAdvance[], agents: readonly Resources[]): string[] {
  let best = [...tasks].sort(descendingBy('duration_us'))
  const keys = (order: readonly TaskKnownInAdvance[]) => order.map(({ key }) => key)
  const tries = Math.min(
    MAX_SEARCH_ITERATIONS,
    Math.floor(MAX_SEARCH_WORK / Math.max(1, tasks.length ** 2 * agents.length)),
  )
  if (tasks.length < 2 || tries < 1) return keys(best)
  const stream = new RandomStream(1, 'workload')
  let length = simulateTaskOrder(best, agents)
  for (let i = 0; i < tries; i++) {
    const order = [...best]
    const [moved] = order.splice(stream.below(order.length), 1)
    order.splice(stream.below(order.length + 1), 0, moved as TaskKnownInAdvance)
    const found = simulateTaskOrder(order, agents)
    if (found.makespan_us > length.makespan_us) continue
    if (found.makespan_us === length.makespan_us && found.waits_us > length.waits_us) continue
    best = order
    length = found
  }
  return keys(best)
}

type TaskOrderCost = Readonly<Record<'makespan_us' | 'waits_us', Microseconds>>

/**
 * Returns the makespan and the total waiting time of an order. Tasks start in that order as soon as they have arrived
 * and fit on an agent.
 */
export function simulateTaskOrder(order: readonly TaskKnownInAdvance[], agents: readonly Resources[]): TaskOrderCost {
  const free: Resources[] = agents.map(copyResources)
  const running: { end_us: Microseconds; agent: number; task: TaskKnownInAdvance }[] = []
  let left = order.filter((task) => agents.some((agent) => resourcesFit(task, agent)))
  let [now_us, makespan_us, waits_us] = [0, 0, 0]
  while (left.length > 0) {
    left = left.filter((task) => {
      const agent = task.arrives_us <= now_us ? free.findIndex((item) => resourcesFit(task, item)) : -1
      if (agent < 0) return true
      free[agent] = subtractResources(free[agent] as Resources, task)
      const end_us = now_us + task.duration_us
      running.push({ end_us, agent, task })
      waits_us += now_us - task.arrives_us
      makespan_us = Math.max(makespan_us, end_us)
      return false
    })
    const arrivals = left.map(({ arrives_us }) => arrives_us).filter((at_us) => at_us > now_us)
    const next_us = Math.min(...arrivals, ...running.map(({ end_us }) => end_us))
    if (next_us === Number.POSITIVE_INFINITY) break
    now_us = next_us
    for (let i = running.length - 1; i >= 0; i--) {
      const { end_us, agent, task } = running[i] as (typeof running)[number]
      if (end_us > now_us) continue
      free[agent] = addResources(free[agent] as Resources, task)
      running.splice(i, 1)
    }
  }
  return { makespan_us, waits_us }
}
