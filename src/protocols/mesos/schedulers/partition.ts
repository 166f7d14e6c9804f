import { change, node, say } from '../../../engine/kernel/role.ts'
import { candidates } from '../master/book.ts'
import { freeFor, openOffer } from '../master/offering.ts'
import type { MesosContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { sum, words } from '../resources.ts'
import type { MasterState } from '../state.ts'
import { theMaster } from '../subjects.ts'
import type { StaticPartition } from './state.ts'

/** Equal parts for all frameworks: agents that stand beside each other belong together. */
export function partitioned(agents: readonly string[], frameworks: readonly string[]): StaticPartition['owners'] {
  const ownerOf = (place: number) => frameworks[Math.floor((place * frameworks.length) / agents.length)]
  return Object.fromEntries(agents.flatMap((agent, i) => (ownerOf(i) ? [[agent, ownerOf(i) as string]] : [])))
}

/** Whom an agent belongs to. One that has come later belongs to the framework that had the fewest then. */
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

/** Each framework gets what is free of its own agents. Those of others may stand idle. */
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
      says: say`${theMaster(ctx.self)} gives ${node(framework)} ${change(words(sum(parts)))} from ${framework}’s own partition`,
      milestone: milestones.offerPartition(framework),
    })
    hasOffered = true
  }
  return hasOffered
}
