import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { activeAgents, candidates } from '../master/book.ts'
import { openOffer } from '../master/offering.ts'
import { besideLine, type MesosContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { amounts, fits, minus, NOTHING, type Part, type Resources, sum } from '../resources.ts'
import type { MasterState, Placement } from '../state.ts'
import { theMaster } from '../subjects.ts'
import type { GlobalScheduler, HandedOver } from './state.ts'

export const keyOf = (framework: string, task: string) => `${framework}/${task}`

/**
 * Returns the waiting tasks whose decision time has elapsed, in the order of the plan. Tasks that are not in the plan
 * come last, longest first.
 */
function inTurn({ order, waiting }: GlobalScheduler): HandedOver[] {
  const places = new Map(order.map((key, i) => [key, i]))
  const placeOf = ({ framework, name }: HandedOver) => places.get(keyOf(framework, name)) ?? order.length
  const length = ({ duration_us }: HandedOver) => duration_us ?? Number.MAX_SAFE_INTEGER
  return waiting.filter(({ decided }) => decided).sort((a, b) => placeOf(a) - placeOf(b) || length(b) - length(a))
}

/** Assigns the next tasks of the global scheduler's plan to free resources. The frameworks only launch them. */
export function assignTasks(m: MasterState, scheduler: GlobalScheduler, ctx: MesosContext): boolean {
  const free = new Map<string, Resources>(activeAgents(m).map(([agent, entry]) => [agent, entry.free]))
  const there = new Set(candidates(m))
  const assigned = new Map<string, { parts: Part[]; tasks: Placement[] }>()
  const left = new Set(scheduler.waiting)
  for (const one of inTurn(scheduler)) {
    if (!there.has(one.framework)) continue
    const hasRoom = (agent: string) => fits(one, free.get(agent) ?? NOTHING)
    const agent = one.prefers.find(hasRoom) ?? [...free.keys()].find(hasRoom)
    if (agent === undefined) continue
    free.set(agent, minus(free.get(agent) as Resources, one))
    left.delete(one)
    const own = assigned.get(one.framework) ?? { parts: [], tasks: [] }
    assigned.set(one.framework, own)
    own.parts.push({ agent, ...amounts(one) })
    own.tasks.push({ task: one.name, agent })
  }
  scheduler.waiting = scheduler.waiting.filter((one) => left.has(one))
  for (const [framework, { parts, tasks }] of assigned) {
    openOffer(m, framework, together(parts), ctx, tasks)
    ctx.explain?.({ line: 'allocate.pick', value: besideLine(tasks) })
    ctx.announce?.({
      line: 'allocate.send',
      value: `to ${framework}`,
      says: say`${theMaster(ctx.self)} tells ${nodeSegment(framework)} to launch ${changeSegment(besideLine(tasks))}, following its own plan`,
      milestone: milestones.assignTasks(framework),
    })
  }
  return assigned.size > 0
}

/** Merges the resources into one entry per agent. */
function together(parts: readonly Part[]): Part[] {
  const agents = [...new Set(parts.map(({ agent }) => agent))]
  return agents.map((agent) => ({ agent, ...sum(parts.filter((part) => part.agent === agent)) }))
}
