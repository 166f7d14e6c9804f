import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import { type DhtId, findKeyOwner } from '../dht/identifiers.ts'
import { analyzePartitionSides } from './checks/partitionSides.ts'
import { nodesWithWrongPointers } from './checks/properties.ts'
import type { ChordRingAnalysis } from './checks/ringSurvey.ts'
import type { ChordAction, ChordConfig } from './config.ts'
import type { ChordCommand, ChordState } from './messages.ts'
import { fingerStart } from './node/fixFingers.ts'
import { phasesOfMaintenanceRound } from './settings.ts'
import { successorListOf } from './state.ts'

const MEMBERSHIP_CHANGES: readonly ChordAction['do'][] = [
  'create',
  'join',
  'leave',
  'crash',
  'recover',
  'failPart',
  'partition',
  'heal',
]

/** With lost messages or changed pseudocode, the pointers may never stop changing. */
const MAX_ROUNDS = 16

const describePointers = ({ states }: ChordRingAnalysis): string =>
  [...states.values()].map((state) => `${state.predecessor} ${successorListOf(state).join()}`).join(';')

/** A node learns its predecessor only from that node's stabilize(), so the predecessor needs maintenance too. */
function listNodesToStabilize(ring: ChordRingAnalysis): DhtId[] {
  const outdated = new Set(nodesWithWrongPointers(ring))
  return ring.members.filter((id, i, all) => outdated.has(id) || outdated.has(all[(i + 1) % all.length] as DhtId))
}

export function hasCorrectFingers({ states, members }: ChordRingAnalysis, id: DhtId, bits: number): boolean {
  const fingers = states.get(id)?.fingers ?? []
  const isCorrect = (finger: DhtId, i: number) => finger === findKeyOwner(fingerStart(id, i, 2 ** bits), members)
  return fingers.length === bits && fingers.every(isCorrect)
}

/**
 * Implements `config.autoRepair`. After a change of membership, nodes run maintenance until a round changes no pointer.
 * They fix their fingers last, because a finger lookup needs correct successors. During a network partition, each side
 * repairs itself as if the other nodes had crashed.
 *
 * Real nodes all run maintenance periodically. The calls that would change nothing are omitted, so the run stays short.
 */
export function* repairRingAfterChange(
  action: ChordAction,
  world: World<ChordState>,
  config: ChordConfig,
): Generator<KernelInstruction<ChordCommand>, void> {
  if (!config.autoRepair || !MEMBERSHIP_CHANGES.includes(action.do)) return
  const procedures = withoutItem(phasesOfMaintenanceRound(config).flat(), 'fixFingers')
  let sides = analyzePartitionSides(world)
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = sides.map(describePointers).join()
    // The nodes go counterclockwise, because each builds its list from its successor's list.
    const nodes = sides.flatMap(listNodesToStabilize).toReversed()
    for (const procedure of procedures) for (const id of nodes) yield createCommandInstruction(id, { do: procedure })
    sides = analyzePartitionSides(world)
    if (sides.map(describePointers).join() === before) break
  }
  for (const side of sides)
    for (const id of side.members)
      if (!hasCorrectFingers(side, id, config.bits)) yield createCommandInstruction(id, { do: 'fixFingers' })
}
