import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import { type StepNote, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { distinct } from './distinct.ts'
import type { Id } from './identifiers.ts'
import { milestones } from './milestones.ts'
import type { ToAll } from './schema.ts'

/** Randomly chooses `percent` of the live nodes, and at least one. The same seed chooses the same nodes. */
export function drawnToFail(world: World<unknown>, percent: number, seed: number): Id[] {
  const live = liveNodes(world)
  const count = Math.min(live.length, Math.max(1, Math.round((live.length * percent) / 100)))
  const drawn = distinct(count, live.length, new RandomStream(seed, 'choices'))
  return live.filter((_, i) => drawn.has(i))
}

/** Crashes several nodes, one per step. The last step narrates all of the crashes. */
function* failures(nodes: readonly Id[], world: World<unknown>): Generator<KernelInstruction<never>> {
  const live = liveNodes(world).length
  const [count, of] = [nodes.length, live].map((number) => number.toLocaleString('en'))
  for (const [i, id] of nodes.entries()) {
    const note: StepNote =
      i + 1 < nodes.length
        ? { routine: true }
        : {
            says: say`${count ?? ''} of the ${of ?? ''} nodes crash at the same time`,
            milestone: milestones.failNodes(nodes.length),
          }
    yield { do: 'crash', node: id, note }
  }
}

/** Returns the nodes that an action applies to: one node, or every live node in identifier order. */
export function targets(node: Id | 'all', world: World<unknown>): Id[] {
  return node === 'all' ? liveNodes(world) : [node]
}

export function liveNodes(world: World<unknown>): Id[] {
  return (world.addresses as readonly Id[]).filter((id) => world.status(id) === 'up').sort((a, b) => a - b)
}

/** Returns the instructions that crash all or some of the nodes, or recover all of them. */
export function toMany(
  action: ToAll | { readonly do: 'failPart'; readonly percent: number; readonly seed: number },
  world: World<unknown>,
): Iterable<KernelInstruction<never>> {
  if (action.do === 'recover') return world.addresses.map((node) => ({ do: 'recover', node }))
  return failures(action.do === 'failPart' ? drawnToFail(world, action.percent, action.seed) : liveNodes(world), world)
}
