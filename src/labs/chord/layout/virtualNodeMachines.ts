import { groups, sum } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { countOwnedKeys } from '../../../protocols/chord/virtualNodes.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { formatMachineLabel } from '../../../protocols/dht/machineLabel.ts'
import type { CategoryStyle } from '../../../scene/graphics/categoryStyle.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringAngleAtId, ringPointAtAngle, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { spreadAroundCircle } from '../../../scene/graphics/ringSpread.ts'
import { RING_MACHINE_LABEL_SPACING } from '../../dht/ring/ringSizes.ts'

/** A physical machine in a ring with virtual nodes. */
export interface PhysicalMachineOnRing {
  readonly number: number
  /** The machine's label in the figure: A, B, … Z, then AA, AB, … */
  readonly letter: string
  readonly colorIndex: CategoryStyle
  readonly ids: readonly DhtId[]
  /** The number of keys that the machine's live nodes own. */
  readonly keys: number
  /** The machine's fraction of all keys, from 0 to 1. */
  readonly share: number
}

/** Returns the machines with their nodes and load, sorted by machine number. */
export function listPhysicalMachinesOnRing(
  world: World<ChordState>,
  machineByNode: ReadonlyMap<DhtId, number>,
): PhysicalMachineOnRing[] {
  const owned = countOwnedKeys(world)
  const all = sum(owned.values())
  return groups(machineByNode.keys(), (id) => machineByNode.get(id) as number)
    .sort(([a], [b]) => a - b)
    .map(([number, nodeIds]) => {
      const keys = sum(nodeIds, (id) => owned.get(id) ?? 0)
      return {
        number,
        letter: formatMachineLabel(number),
        colorIndex: getCategoryStyleForIndex(number),
        ids: sortIdsAscending(nodeIds),
        keys,
        share: all === 0 ? 0 : keys / all,
      }
    })
}

/** The minimum distance between two machine letters. */
const LETTER_SPACING = 16
/**
 * A short line connects each node to its letter. It starts and ends this far outside the ring.
 */
const LEADER_LINE = { from: 6, to: 18 } as const

/** Places the machine letters around the ring, and spreads out the letters of nodes that are close together. */
export function layOutMachineLabels(ids: readonly DhtId[], machines: ReadonlyMap<DhtId, number>, layout: RingLayout) {
  const lettered = ids.filter((id) => machines.has(id))
  const angles = spreadAroundCircle(
    lettered.map((id) => ringAngleAtId(layout, id)),
    () => LETTER_SPACING / (layout.radius + RING_MACHINE_LABEL_SPACING.outside),
    2 * Math.PI,
  )
  return lettered.map((id, i) => {
    const angle = angles[i] as number
    // The line from the node to its letter.
    const leaderLine = [
      ringPointAtId(layout, id, LEADER_LINE.from),
      ringPointAtAngle(layout, angle, LEADER_LINE.to),
    ] as const
    const at = ringPointAtAngle(layout, angle, RING_MACHINE_LABEL_SPACING.outside)
    return { id, machine: machines.get(id) as number, at, leaderLine }
  })
}

/** Formats a machine's load, such as "60 keys, 30%". */
export function formatMachineKeyCount({ keys, share }: PhysicalMachineOnRing): string {
  return `${formatCount(keys, 'key')}, ${Math.round(100 * share)}%`
}
