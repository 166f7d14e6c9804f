import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { candidates } from '../master/book.ts'
import { freeFor, openOffer } from '../master/offering.ts'
import type { MesosContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { sum, words } from '../resources.ts'
import type { MasterState } from '../state.ts'
import { theMaster } from '../subjects.ts'
import type { StaticPartition } from './state.ts'

/** Splits the agents evenly among the frameworks, giving each framework a contiguous range. */
export function partitioned(agents: readonly string[], frameworks: readonly string[]): StaticPartition['owners'] {
  const ownerOf = (place: number) => frameworks[Math.floor((place * frameworks.length) / agents.length)]
  return Object.fromEntries(agents.flatMap((agent, i) => (ownerOf(i) ? [[agent, ownerOf(i) as string]] : [])))
}

/**
 * Returns the framework that owns an agent. An agent that joined later is assigned to the framework with the fewest
 * agents.
 */
function ownerOf(m: MasterState, { owners }: StaticPartition, agent: string): string | undefined {
  const known = owners[agent]
  if (known !== undefined) return known
  const all = Object.values(owners)
  const count = (framework: string) => all.filter((owner) => owner === framework).length
  const [first, ...others] = m.order.filter((framework) => m.frameworks[framework]?.state === 'active')
  if (first === undefined) return undefined
  const owner = others.reduce((least, one) => (count(one) < count(least) ? one : least), first)
  owners[agent] = owner
  return owner
}

/** Offers each framework the free resources of its own agents, even if the agents of other frameworks are idle. */
export function offerOwnAgents(m: MasterState, partition: StaticPartition, ctx: MesosContext): boolean {
  let hasOffered = false
  for (const framework of candidates(m)) {
    const parts = freeFor(m, framework).filter(({ agent }) => ownerOf(m, partition, agent) === framework)
    if (parts.length === 0) continue
    openOffer(m, framework, parts, ctx)
    ctx.explain?.({ line: 'allocate.pick', value: framework })
    ctx.explain?.({ line: 'allocate.offer', value: words(sum(parts)) })
    ctx.announce?.({
      line: 'allocate.send',
      value: `to ${framework}`,
      says: say`${theMaster(ctx.self)} gives ${nodeSegment(framework)} ${changeSegment(words(sum(parts)))} from ${framework}’s own partition`,
      milestone: milestones.offerPartition(framework),
    })
    hasOffered = true
  }
  return hasOffered
}
