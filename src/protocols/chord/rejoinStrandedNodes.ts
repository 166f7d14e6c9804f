import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { nodesTargetedByAction } from '../dht/liveNodes.ts'
import { analyzePartitionSides, findContactInOtherRing, findSideOfNode } from './checks/partitionSides.ts'
import type { ChordAction, ChordConfig } from './config.ts'
import type { ChordCommand, ChordState } from './messages.ts'
import { stabilizeAfterJoin } from './stabilizeAfterJoin.ts'

/** With `config.autoRepair`, a node that was down or partitioned joins again if all its successors have gone meanwhile. */
export function* rejoinStrandedNodes(
  action: ChordAction,
  world: World<ChordState>,
  config: ChordConfig,
): Generator<KernelInstruction<ChordCommand>, void> {
  if (!config.autoRepair || (action.do !== 'recover' && action.do !== 'heal')) return
  let sides = analyzePartitionSides(world)
  for (const node of nodesTargetedByAction(action.do === 'heal' ? 'all' : action.node, world)) {
    const side = findSideOfNode(sides, node)
    const successor = side?.best.get(node) ?? null
    if (side === undefined || (successor !== null && successor !== node)) continue
    const via = findContactInOtherRing(side, node)
    // A ring may exist beyond a partition, and stabilization would never merge a second ring with it.
    if (via === undefined && (successor === node || world.networkPartition)) continue
    if (via === undefined) yield createCommandInstruction(node, { do: 'create' })
    else {
      yield createCommandInstruction(node, { do: 'join', via })
      yield* stabilizeAfterJoin({ do: 'join', node, via }, world, config)
    }
    sides = analyzePartitionSides(world)
  }
}
