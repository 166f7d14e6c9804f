import type { MesosContext } from '../messages.ts'
import { amounts, fits, type Part, usable } from '../resources.ts'
import type { FrameworkEntry, MasterState, Placement } from '../state.ts'
import { activeAgents, candidates, offerPart } from './book.ts'

/**
 * Offers resources to a framework. They stay locked until the framework answers, except with shared state.
 *
 * @param tasks The tasks to launch, if a global scheduler has already chosen them.
 * @returns The ID of the offer.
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
 * Returns whether so many offers or rounds have launched nothing that the run need not wait for another. A top-ranked
 * framework that always declines can starve the others forever, so the run would otherwise never end.
 */
export function isInVain(m: MasterState): boolean {
  const takers = candidates(m).length
  return takers > 0 && m.fruitless >= 3 * takers
}

/**
 * Returns why a framework must not be offered these resources, or undefined if it may be. As in Mesos, a filter blocks
 * only amounts up to the declined amount, so an agent with more free resources is offered again.
 */
export function whyRefused(m: MasterState, framework: string, part: Part): 'suppressed' | 'filtered' | undefined {
  const entry = m.frameworks[framework]
  if (entry === undefined || entry.suppressed || !entry.connected) return 'suppressed'
  return entry.filters[part.agent]?.some((filter) => fits(part, filter)) === true ? 'filtered' : undefined
}

export const hasFilters = (m: MasterState): boolean =>
  candidates(m).some((name) => Object.keys(m.frameworks[name]?.filters ?? {}).length > 0)

/** Returns the free resources of each agent, except those that this framework has declined. */
export function freeFor(m: MasterState, framework: string): Part[] {
  return activeAgents(m).flatMap(([agent, { free }]) => {
    const part = { agent, ...free }
    return usable(free) && whyRefused(m, framework, part) === undefined ? [part] : []
  })
}
