import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed } from '../../engine/kernel/world.ts'
import { compareNumbers } from '../../engine/text/collections.ts'
import { pickDistinctRandomIntegers } from './distinctIntegers.ts'
import type { DhtFact } from './facts.ts'
import type { DhtId } from './identifiers.ts'
import type { CrashOrRecoverAllAction } from './schema.ts'

/** Randomly chooses `percent` of the live nodes, and at least one. The same seed chooses the same nodes. */
export function pickRandomNodesToCrash(world: World, percent: number, seed: number): DhtId[] {
  const live = liveDhtNodes(world)
  const count = Math.min(live.length, Math.max(1, Math.round((live.length * percent) / 100)))
  const drawn = pickDistinctRandomIntegers(count, live.length, new RandomStream(seed, 'choices'))
  return live.filter((_, i) => drawn.has(i))
}

/** Crashes several nodes, one per step. */
function* crashInstructions(nodes: readonly DhtId[], world: World): Generator<KernelInstruction<never>> {
  const liveBefore = liveDhtNodes(world).length
  for (const node of nodes) {
    const isLast = node === nodes.at(-1)
    const fact: DhtFact = { kind: 'crashedWithOthers', count: nodes.length, liveBefore, isLast }
    yield { do: 'crash', node, fact, hasMoreCrashes: !isLast }
  }
}

/** Returns the nodes that an action applies to: one node, or every live node in identifier order. */
export function nodesTargetedByAction(node: DhtId | 'all', world: World): DhtId[] {
  return node === 'all' ? liveDhtNodes(world) : [node]
}

export function liveDhtNodes(world: World): DhtId[] {
  return dhtNodesWithStatus(world, 'up').sort(compareNumbers)
}

/** Returns the nodes that have this status, in the order of their creation. */
export function dhtNodesWithStatus(world: World, status: 'up' | 'crashed'): DhtId[] {
  return (world.addresses as readonly DhtId[]).filter((id) => world.status(id) === status)
}

/**
 * Yields the instructions that make a node join or create an overlay. A crashed node recovers first.
 *
 * @param beside the node on whose side of a network partition a new node starts.
 */
export function* instructionsToStartDhtNode<const C>(
  node: DhtId,
  command: C,
  world: World,
  beside?: DhtId,
): Generator<KernelInstruction<C>> {
  if (isNodeCrashed(world, node)) yield { do: 'recover', node }
  yield { do: 'command', node, command, ...(beside !== undefined && world.networkPartition && { beside }) }
}

type GetOrPut = { do: 'get'; key: DhtId } | { do: 'put'; key: DhtId; value: string }

/**
 * Returns the instructions for the actions that work alike in all overlays: get, put, and crashing or recovering many
 * nodes.
 */
export function instructionsForCommonDhtAction(
  action: CrashOrRecoverAllAction | { do: 'failPart'; percent: number; seed: number } | (GetOrPut & { from: DhtId }),
  world: World,
): Iterable<KernelInstruction<GetOrPut>> {
  switch (action.do) {
    case 'get':
      return [createCommandInstruction(action.from, { do: 'get', key: action.key })]
    case 'put':
      return [createCommandInstruction(action.from, { do: 'put', key: action.key, value: action.value })]
    case 'recover':
      return world.addresses.map((node) => ({ do: 'recover', node }))
    case 'failPart':
      return crashInstructions(pickRandomNodesToCrash(world, action.percent, action.seed), world)
    default:
      return crashInstructions(liveDhtNodes(world), world)
  }
}
