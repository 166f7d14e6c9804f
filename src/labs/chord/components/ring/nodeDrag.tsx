import { nodeInSentence, say } from '../../../../narration/sentence.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { startDrag } from '../../../../store/dragStore.ts'
import type { MenuItem } from '../../../../ui/menus/ContextMenu.tsx'
import { DragPreviewLabel, DropTargetOutline } from '../../../../ui/stage/drag/DragGhost.tsx'
import type { DragBehavior } from '../../../../ui/stage/drag/dragBehavior.ts'
import { findAdjacentId, findIdNearPoint } from '../../layout/gestureShapes.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import { createActionsToChangeNodeId, findKeysReassignedByNodeMove, narrateNodeMove } from '../../model/nodeMove.ts'
import { findRingNodeIndex } from '../../model/ringSnapshot.ts'

/** A node that is dragged further than this from the ring snaps back. */
const SNAP_BACK_DISTANCE = 90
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
  return {
    title: `Move node ${layout.notation?.formatNode(id) ?? id} along the ring`,
    start: id,
    targetAt: ({ to }) => findIdNearPoint(layout, to, SNAP_BACK_DISTANCE) ?? id,
    adjacentTarget: (newId, direction) => findAdjacentId(layout, newId, direction),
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
      // The node leaves its old position, so a task that forbids leaving does not offer the move.
      action: { do: 'leave', node: id },
      run: () => startDrag({ node: id }),
    },
  ]
}
