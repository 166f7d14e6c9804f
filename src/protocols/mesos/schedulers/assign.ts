import { createMap } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../collections.ts'
import type { MesosHandlerContext } from '../facts.ts'
import { activeAgents, frameworksWantingOffers } from '../master/allocationState.ts'
import { sendResourceOffer } from '../master/offers.ts'
import {
  copyResources,
  NO_RESOURCES,
  type Resources,
  type ResourcesOnAgent,
  resourcesFit,
  subtractResources,
  sumResourcesByAgent,
  toAgentResources,
} from '../resources.ts'
import type { MesosMasterState, MesosTaskPlacement } from '../state.ts'
import type { GlobalSchedulerState, TaskInGlobalQueue } from './state.ts'

export const qualifiedTaskId = (framework: string, task: string) => `${framework}/${task}`

/**
 * Returns the waiting tasks whose decision time has elapsed, in the order of the plan. Tasks that are not in the plan
 * come last, longest first.
 */
function tasksInPlanOrder({ order, waiting }: GlobalSchedulerState): TaskInGlobalQueue[] {
  const positions = createMap(order, (_, i) => i)
  const positionOf = ({ framework, name }: TaskInGlobalQueue) =>
    positions.get(qualifiedTaskId(framework, name)) ?? order.length
  const length = ({ duration_us }: TaskInGlobalQueue) => duration_us ?? Number.MAX_SAFE_INTEGER
  return waiting.filter(({ decided }) => decided).sort((a, b) => positionOf(a) - positionOf(b) || length(b) - length(a))
}

/** Assigns the next tasks of the global scheduler's plan to free resources. The frameworks only launch them. */
export function assignTasksFromGlobalPlan(
  m: MesosMasterState,
  scheduler: GlobalSchedulerState,
  ctx: MesosHandlerContext,
): boolean {
  const free = new Map<string, Resources>(activeAgents(m).map(([agent, entry]) => [agent, entry.free]))
  const availableFrameworks = new Set(frameworksWantingOffers(m))
  const assigned = new Map<string, { parts: ResourcesOnAgent[]; tasks: MesosTaskPlacement[] }>()
  const left = new Set(scheduler.waiting)
  for (const one of tasksInPlanOrder(scheduler)) {
    if (!availableFrameworks.has(one.framework)) continue
    const fitsOn = (agent: string) => resourcesFit(one, free.get(agent) ?? NO_RESOURCES)
    const agent = one.prefers.find(fitsOn) ?? [...free.keys()].find(fitsOn)
    if (agent === undefined) continue
    free.set(agent, subtractResources(free.get(agent) as Resources, one))
    left.delete(one)
    const assignment = getOrCompute(assigned, one.framework, () => ({ parts: [], tasks: [] }))
    assignment.parts.push({ agent, ...copyResources(one) })
    assignment.tasks.push({ task: one.name, agent })
  }
  scheduler.waiting = scheduler.waiting.filter((item) => left.has(item))
  for (const [framework, { parts, tasks }] of assigned) {
    sendResourceOffer(m, framework, toAgentResources(sumResourcesByAgent(parts)), ctx, tasks)
    ctx.note?.({ kind: 'tasksAssigned', framework, tasks })
  }
  return assigned.size > 0
}
