import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { distance } from '../../../scene/geometry.ts'
import { ringIdAtPoint, ringPointOf } from '../../../scene/ring.ts'
import { startDrag } from '../../../store/hand.ts'
import { DragGhostRing, DragGhostTag } from '../../../ui/hands/Ghost.tsx'
import type { DragBehavior } from '../../../ui/hands/hold.ts'
import type { MenuItem } from '../../../ui/Menu.tsx'
import type { RingMarks } from '../drawing/marks.ts'
import { indexOf } from '../picture/ground.ts'
import { keyMoves, moveActions, moveSentence } from './nodeMove.ts'

/** A node that is dragged further than this from the ring snaps back. In pixels before zoom. */
const OFF_RING = 90
/** An arrow key moves a node by one identifier, or by this many pixels if one identifier is too small to see. */
const LEAST_STEP = 4
/** Further keys are not marked. The narration still counts them. */
const MOST_MARKED = 200

/** Describes dragging a member along the ring, with a preview of the keys that would move. */
export function nodeHold({ scene: { snapshot, layout }, keys }: RingMarks, id: DhtId): DragBehavior<DhtId> | undefined {
  if (snapshot.statuses[indexOf(snapshot, id) ?? -1] !== 'member') return undefined
  const { size, zoom, radius, centre } = layout
  const step = Math.max(1, Math.floor((LEAST_STEP * size) / (2 * Math.PI * radius)))
  return {
    title: `Move node ${id} along the ring`,
    start: id,
    targetAt: ({ to }) =>
      Math.abs(distance(to, centre) - radius) > OFF_RING * zoom ? id : Math.round(ringIdAtPoint(layout, to)) % size,
    adjacentTarget: (place, side) => (place + side * step + size) % size,
    preview(place) {
      const tag = <DragGhostTag at={ringPointOf(layout, place)} text={String(place)} height={38} zoom={zoom} />
      if (indexOf(snapshot, place) !== undefined) {
        const says =
          place === id
            ? say`Move node ${nodeSegment(id)} along the ring to see which keys would get a new owner.`
            : say`Identifier ${place} is already taken by node ${nodeSegment(place)}. Two nodes cannot share an identifier.`
        return { description: says, actions: [], ghost: tag }
      }
      const moves = keyMoves(snapshot, id, place)
      return {
        description: moveSentence(id, place, moves),
        actions: moveActions(snapshot, id, place),
        ghost: (
          <>
            {moves.slice(0, MOST_MARKED).map(({ key }) => (
              <DragGhostRing
                key={key}
                at={keys.find((mark) => mark.key === key)?.at ?? ringPointOf(layout, key)}
                width={24 * zoom}
                zoom={zoom}
              />
            ))}
            {tag}
          </>
        ),
      }
    },
  }
}

/** Returns the menu item that starts the same drag from a node's menu. */
export function moveItems(marks: RingMarks | undefined, id: DhtId): MenuItem[] {
  if (marks === undefined || nodeHold(marks, id) === undefined) return []
  return [
    {
      label: 'Move along the ring',
      hint: 'Change the node’s identifier to see which keys would move. You can also drag the node.',
      run: () => startDrag({ node: id }),
    },
  ]
}
