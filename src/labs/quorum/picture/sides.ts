import type { World } from '../../../engine/kernel/world.ts'
import { connectedComponents } from '../../../engine/network/partition.ts'
import type { Name } from '../../../protocols/quorum/messages.ts'

/** One side of a cut in force. */
export interface Side {
  /** "A", "B", … in the order of the cut. */
  readonly letter: string
  readonly members: readonly Name[]
}

/**
 * The sides of the cut in force, in its order; a node that the cut does not name is alone. Empty while the network is
 * whole. Overlapping groups form one side.
 */
export function sidesOf({
  networkPartition,
  addresses,
}: Pick<World<unknown>, 'networkPartition' | 'addresses'>): Side[] {
  if (networkPartition === undefined) return []
  const names = addresses as readonly Name[]
  const named = new Set(networkPartition.flat())
  const alone = names.filter((name) => !named.has(name)).map((name) => [name])
  const groups = connectedComponents(networkPartition).map((group) => names.filter((name) => group.includes(name)))
  return [...groups, ...alone]
    .filter((members) => members.length > 0)
    .map((members, i) => ({ letter: letterOf(i), members }))
}

/** "A" … "Z", then numbers. */
const letterOf = (index: number): string => (index < 26 ? String.fromCharCode(65 + index) : String(index + 1))

/** The side that a node is on; undefined while the network is whole. */
export const sideOf = (sides: readonly Side[], name: Name): Side | undefined =>
  sides.find(({ members }) => members.includes(name))
