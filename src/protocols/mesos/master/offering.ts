import type { MesosContext } from '../messages.ts'
import { amounts, fits, type Part, usable } from '../resources.ts'
import type { FrameworkEntry, MasterState, Placement } from '../state.ts'
import { activeAgents, candidates, offerPart } from './book.ts'

/**
 * Offers parts of agents to a framework. They are its own until it answers, except where state is shared.
 *
 * @param tasks What is to run there, where that is decided already.
 * @returns the number of the offer.
 */
export function openOffer(
  m: MasterState,
  framework: string,
  parts: readonly Part[],
  ctx: MesosContext,
  tasks?: readonly Placement[],
): number {
  const id = m.nextId++
  for (const part of parts) offerPart(m, framework, part)
  const entry = m.frameworks[framework] as FrameworkEntry
  entry.allocations += parts.length
  const resources = Object.fromEntries(parts.map(({ agent, ...part }) => [agent, amounts(part)]))
  const operation = ctx.begin({ of: 'offer', offer: id, framework, resources })
  const timer =
    m.offerTimeout_us === null
      ? null
      : ctx.setTimer({ kind: 'offerTimeout', offer: id }, m.offerTimeout_us, 'background')
  const copies = () => parts.map((part) => ({ ...part }))
  const again = isInVain(m)
  m.offers.push({ id, framework, operation, parts: copies(), timer, tasks, again })
  const placements = tasks?.map((one) => ({ ...one }))
  ctx.send(framework, { kind: 'offer', offer: id, parts: copies(), tasks: placements, again })
  return id
}

/**
 * Whether offers have come back unused, or none could be made, so often that a run need not wait for the next. Who comes
 * first in turn and declines at once may keep others from ever being asked: there is no end to wait for.
 */
export function isInVain(m: MasterState): boolean {
  const takers = candidates(m).length
  return takers > 0 && m.fruitless >= 3 * takers
}

/** Mesos filters what is no more than what was refused; an agent that has more to give now is offered. */
export function whyRefused(m: MasterState, framework: string, part: Part): 'suppressed' | 'filtered' | undefined {
  const entry = m.frameworks[framework]
  if (entry === undefined || entry.suppressed || !entry.connected) return 'suppressed'
  return entry.filters[part.agent]?.some((filter) => fits(part, filter)) === true ? 'filtered' : undefined
}

export const hasFilters = (m: MasterState): boolean =>
  candidates(m).some((name) => Object.keys(m.frameworks[name]?.filters ?? {}).length > 0)

/** What is free of each agent and this framework has not declined. */
export function freeFor(m: MasterState, framework: string): Part[] {
  return activeAgents(m).flatMap(([agent, { free }]) => {
    const part = { agent, ...free }
    return usable(free) && whyRefused(m, framework, part) === undefined ? [part] : []
  })
}
