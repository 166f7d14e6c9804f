import type { MesosHandlerContext } from '../facts.ts'
import { frameworksWantingOffers, isFrameworkActive } from '../master/allocationState.ts'
import { offerableResourcesFor, sendResourceOffer } from '../master/offers.ts'
import type { MesosMasterState } from '../state.ts'
import type { StaticPartitionState } from './state.ts'

/** Splits the agents evenly among the frameworks, giving each framework a contiguous range. */
export function divideAgentsAmongFrameworks(
  agents: readonly string[],
  frameworks: readonly string[],
): StaticPartitionState['owners'] {
  const ownerOf = (index: number) => frameworks[Math.floor((index * frameworks.length) / agents.length)]
  return Object.fromEntries(agents.flatMap((agent, i) => (ownerOf(i) ? [[agent, ownerOf(i) as string]] : [])))
}

/**
 * Returns the framework that owns an agent. An agent that joined later is assigned to the framework with the fewest
 * agents.
 */
function ownerOf(m: MesosMasterState, { owners }: StaticPartitionState, agent: string): string | undefined {
  const known = owners[agent]
  if (known !== undefined) return known
  const all = Object.values(owners)
  const count = (framework: string) => all.filter((owner) => owner === framework).length
  const [first, ...others] = m.order.filter((framework) => isFrameworkActive(m, framework))
  if (first === undefined) return undefined
  const owner = others.reduce((least, one) => (count(one) < count(least) ? one : least), first)
  owners[agent] = owner
  return owner
}

/** Offers each framework the free resources of its own agents, even if the agents of other frameworks are idle. */
export function offerResourcesPerStaticPartition(
  m: MesosMasterState,
  partition: StaticPartitionState,
  ctx: MesosHandlerContext,
): boolean {
  let hasOffered = false
  for (const framework of frameworksWantingOffers(m)) {
    const parts = offerableResourcesFor(m, framework).filter(({ agent }) => ownerOf(m, partition, agent) === framework)
    if (parts.length === 0) continue
    sendResourceOffer(m, framework, parts, ctx)
    ctx.note?.({ kind: 'partitionOffered', framework, parts })
    hasOffered = true
  }
  return hasOffered
}
