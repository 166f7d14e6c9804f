import { type DhtId, inHalfOpenInterval, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { performNetworkPartition } from '../../../store/session/partitionNodes.ts'
import { checkboxesField, integerField } from '../../../ui/controls/actionFields.ts'
import type { ActionEntries } from '../../../ui/menus/actionEntries.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { createPartitionEntry } from '../../../ui/stage/faultEntries.ts'
import { createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import type { ChordFrame } from '../typedRun.ts'

/** For a larger ring, the form asks for an arc of the ring. */
const MAX_CHECKBOXES = 24
const HEAL_HINT = 'End the network partition'

const listNodesOnRing = (frame: ChordFrame): DhtId[] =>
  sortIdsAscending((frame.addresses as readonly DhtId[]).filter((id) => frame.status(id) !== 'stopped'))

/** Returns the form that partitions the ring, or the button that heals the partition. */
export function createRingPartitionEntry(frame: ChordFrame, bits: number): ActionEntries {
  if (frame.networkPartition) return createPartitionEntry(frame, [], { healHint: HEAL_HINT })
  const ids = listNodesOnRing(frame)
  if (ids.length < 2) return undefined
  const half = ids.slice(Math.ceil(ids.length / 2))
  const form = { label: 'Partition', isFault: true }
  if (ids.length <= MAX_CHECKBOXES)
    return {
      ...form,
      fields: [checkboxesField('side', 'Nodes on one side of the partition', ids.map(String), half.join())],
      onSubmit: ({ side }) => performNetworkPartition(ids, side),
    }
  const limits = [0, 2 ** bits - 1] as const
  return {
    ...form,
    fields: [
      integerField('first', 'One side starts at identifier', limits, half[0] as DhtId),
      integerField('last', 'It ends at identifier', limits, half.at(-1) as DhtId),
    ],
    onSubmit: ({ first, last }) =>
      performNetworkPartition(ids, ids.filter((id) => inHalfOpenInterval(id, Number(first) - 1, Number(last))).join()),
  }
}

/** Returns the item of a node's menu that partitions the node from all others, or that heals the partition. */
export function listPartitionMenuItems(node: DhtId, frame: ChordFrame): MenuItem[] {
  if (frame.networkPartition) return [createActionMenuItem('Heal the network', HEAL_HINT, { do: 'heal' })]
  const others = listNodesOnRing(frame).filter((id) => id !== node)
  if (others.length === 0) return []
  const action = { do: 'partition', groups: [others, [node]] }
  return [createActionMenuItem('Partition from the rest', 'The node keeps running, but no message reaches it', action)]
}
