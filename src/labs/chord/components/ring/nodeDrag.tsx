import { nodeInSentence, say } from '../../../../narration/sentence.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { distance } from '../../../../scene/graphics/geometry.ts'
import { ringIdAtPoint, ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { startDrag } from '../../../../store/dragStore.ts'
import type { MenuItem } from '../../../../ui/menus/ContextMenu.tsx'
import { DragPreviewLabel, DropTargetOutline } from '../../../../ui/stage/drag/DragGhost.tsx'
import type { DragBehavior } from '../../../../ui/stage/drag/dragBehavior.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import { createActionsToChangeNodeId, findKeysReassignedByNodeMove, narrateNodeMove } from '../../model/nodeMove.ts'
import { findRingNodeIndex } from '../../model/ringSnapshot.ts'

/** A node that is dragged further than this from the ring snaps back. */
const SNAP_BACK_DISTANCE = 90
/** An arrow key moves a node by one identifier, or by this many pixels if one identifier is too small to see. */
const MIN_STEP_px = 4
/**
 * While a node is dragged, at most this many of the keys that would move get an outline. The narration counts all keys.
 */
const MAX_MARKED_KEYS = 200

/**
 * Returns the behavior for dragging a node along the ring to a new identifier. The preview shows which keys would get a
 * new owner. Returns undefined if the node is not a member of the ring.
 */
export function createRingNodeDragBehavior(
  { viewport: { snapshot, layout }, keys }: ChordRingShapes,
  id: DhtId,
): DragBehavior<DhtId> | undefined {
  if (snapshot.statuses[findRingNodeIndex(snapshot, id) ?? -1] !== 'member') return undefined
  const { size, radius, centre } = layout
  const step = Math.max(1, Math.floor((MIN_STEP_px * size) / (2 * Math.PI * radius)))
  return {
    title: `Move node ${id} along the ring`,
    start: id,
    targetAt: ({ to }) =>
      Math.abs(distance(to, centre) - radius) > SNAP_BACK_DISTANCE ? id : Math.round(ringIdAtPoint(layout, to)) % size,
    adjacentTarget: (newId, direction) => (newId + direction * step + size) % size,
    preview(newId) {
      const tag = <DragPreviewLabel at={ringPointAtId(layout, newId)} text={String(newId)} height={38} />
      if (findRingNodeIndex(snapshot, newId) !== undefined) {
        const says =
          newId === id
            ? say`Move node ${nodeInSentence(id)} along the ring to see which keys would get a new owner.`
            : say`Identifier ${newId} is already taken by node ${nodeInSentence(newId)}. Two nodes cannot share an identifier.`
        return { description: says, actions: [], ghost: tag }
      }
      const moves = findKeysReassignedByNodeMove(snapshot, id, newId)
      return {
        description: narrateNodeMove(id, newId, moves),
        actions: createActionsToChangeNodeId(snapshot, id, newId),
        ghost: (
          <>
            {moves.slice(0, MAX_MARKED_KEYS).map(({ key }) => (
              <DropTargetOutline
                key={key}
                at={keys.find((shape) => shape.key === key)?.at ?? ringPointAtId(layout, key)}
                width={24}
              />
            ))}
            {tag}
          </>
        ),
      }
    },
  }
}

/**
 * Returns the "Move along the ring" menu item, which starts dragging the node. The list is empty if the node cannot be
 * moved.
 */
export function getMoveNodeMenuItems(shapes: ChordRingShapes, id: DhtId): MenuItem[] {
  if (createRingNodeDragBehavior(shapes, id) === undefined) return []
  return [
    {
      label: 'Move along the ring',
      hint: 'Change the node’s identifier to see which keys would move. You can also drag the node.',
      run: () => startDrag({ node: id }),
    },
  ]
}
