import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import { useView } from '../../../store/view.ts'
import { aroundRing, cardPlaces, IN_COLUMN } from '../picture/cards.ts'
import { standingsOf } from '../picture/ground.ts'
import { NodeCards } from './NodeCards.tsx'

/** The cards of the clicked node and of the nodes in `focus`. */
export function StageCards({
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
  const places = useMemo(
    () => cardPlaces(frame, clicked, hasTwoColumns ? aroundRing(size) : IN_COLUMN, focus),
    [frame, clicked, hasTwoColumns, size, focus],
  )
  return (
    <NodeCards
      slots={places}
      world={frame as World<ChordState>}
      focus={focus}
      statuses={standingsOf(
        frame,
        places.filter((id) => id !== undefined),
      )}
      selected={clicked}
      size={size}
      full={isFull}
      showsKeys={showsKeys}
      onSelect={select}
    />
  )
}
