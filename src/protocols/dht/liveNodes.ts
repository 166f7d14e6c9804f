import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { World } from '../../engine/kernel/world.ts'
import { pickDistinctRandomIntegers } from './distinctIntegers.ts'
import type { DhtFact } from './facts.ts'
import type { DhtId } from './identifiers.ts'
import type { CrashOrRecoverAllAction } from './schema.ts'

/** Randomly chooses `percent` of the live nodes, and at least one. The same seed chooses the same nodes. */
export function pickRandomNodesToCrash(world: World<unknown>, percent: number, seed: number): DhtId[] {
  const live = liveDhtNodes(world)
  const count = Math.min(live.length, Math.max(1, Math.round((live.length * percent) / 100)))
  const drawn = pickDistinctRandomIntegers(count, live.length, new RandomStream(seed, 'choices'))
  return live.filter((_, i) => drawn.has(i))
}

/** Crashes several nodes, one per step. */
function* crashInstructions(nodes: readonly DhtId[], world: World<unknown>): Generator<KernelInstruction<never>> {
  const liveBefore = liveDhtNodes(world).length
  for (const node of nodes) {
    const fact: DhtFact = { kind: 'crashedWithOthers', count: nodes.length, liveBefore, isLast: node === nodes.at(-1) }
    yield { do: 'crash', node, fact, hasMoreCrashes: node !== nodes.at(-1) }
  }
}

/** Returns the nodes that an action applies to: one node, or every live node in identifier order. */
export function actionTargetNodes(node: DhtId | 'all', world: World<unknown>): DhtId[] {
  return node === 'all' ? liveDhtNodes(world) : [node]
}

export function liveDhtNodes(world: World<unknown>): DhtId[] {
  return (world.addresses as readonly DhtId[]).filter((id) => world.status(id) === 'up').sort((a, b) => a - b)
}

/** Returns the instructions that crash all or some of the nodes, or recover all of them. */
export function bulkCrashOrRecoverInstructions(
  action: CrashOrRecoverAllAction | { readonly do: 'failPart'; readonly percent: number; readonly seed: number },
  world: World<unknown>,
): Iterable<KernelInstruction<never>> {
  if (action.do === 'recover') return world.addresses.map((node) => ({ do: 'recover', node }))
  return crashInstructions(
    action.do === 'failPart' ? pickRandomNodesToCrash(world, action.percent, action.seed) : liveDhtNodes(world),
    world,
  )
}
