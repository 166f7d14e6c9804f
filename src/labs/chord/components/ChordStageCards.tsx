import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { FrameFocus } from '../../../scene/frameFocus.ts'
import { useView } from '../../../store/view.ts'
import { assignNodeCardSlots, SLOTS_IN_COLUMN, slotsAroundRing } from '../model/cardSlots.ts'
import { getRingNodeStatuses } from '../model/ringSnapshot.ts'
import { ChordNodeCards } from './ChordNodeCards.tsx'

/** The cards of the clicked node and of the nodes in `focus`. */
export function ChordStageCards({
  frame,
  focus,
  size,
  hasTwoColumns,
  isFull,
  showsKeys,
}: {
  frame: Frame<unknown>
  focus: FrameFocus
  /** The number of identifiers in the ring. */
  size: number
  hasTwoColumns: boolean
  isFull: boolean
  showsKeys: boolean
}) {
  const select = useView((view) => view.select)
  const clicked = useView((view) => view.selected) as DhtId | undefined
  const slots = useMemo(
    () => assignNodeCardSlots(frame, clicked, hasTwoColumns ? slotsAroundRing(size) : SLOTS_IN_COLUMN, focus),
    [frame, clicked, hasTwoColumns, size, focus],
  )
  return (
    <ChordNodeCards
      slots={slots}
      world={frame as World<ChordState>}
      focus={focus}
      statuses={getRingNodeStatuses(
        frame,
        slots.filter((id) => id !== undefined),
      )}
      selected={clicked}
      size={size}
      full={isFull}
      showsKeys={showsKeys}
      onSelect={select}
    />
  )
}
