import type { Sentence } from '../../../engine/record/stepNote.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import {
  changedValueInSentence,
  keyInSentence,
  nodeInSentence,
  say,
  wrongValueInSentence,
} from '../../../narration/sentence.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { startDrag } from '../../../store/dragStore.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { DragPreviewLine, DropTargetOutline } from '../../../ui/stage/drag/DragGhost.tsx'
import type { DragBehavior } from '../../../ui/stage/drag/dragBehavior.ts'
import { quorumRegionPath } from '../layout/quorumRegions.ts'
import { findClientCard, type QuorumStageLayout } from '../layout/stageLayout.ts'
import { type DisplayedPutAndGet, readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'

/** More replicas than this are shown as a count instead of by name. */
const MAX_LISTED_NAMES = 5

const formatNames = (names: readonly QuorumNodeName[]) =>
  names.length > MAX_LISTED_NAMES ? `${names.length} replicas` : LIST_WITHOUT_SERIAL_COMMA.format(names)

/** The item in the reader's menu that starts moving the read quorum. */
export const MOVE_READ_QUORUM_MENU_ITEM: MenuItem = {
  label: 'Move the read quorum',
  hint: 'Repeat the read on other replicas. You can also drag the blue area',
  action: { do: 'get' },
  run: () => startDrag({ grip: 'read' }),
}

/**
 * Returns the drag behavior of a complete read quorum, or undefined if no other quorum of that size exists. Dropping
 * repeats the read on the new quorum.
 */
export function createReadQuorumDragBehavior(
  { get, put }: DisplayedPutAndGet,
  replicas: readonly QuorumNodeName[],
  layout: QuorumStageLayout,
): DragBehavior<readonly QuorumNodeName[]> | undefined {
  const row = layout.row.filter((name) => replicas.includes(name))
  const start = row.filter((name) => readQuorumOf(get).includes(name))
  // Dragging is not offered with weighted voting, because another set of the same size may have too few votes.
  if (get === undefined || get.votes || start.length < get.need || start.length === row.length) return undefined
  const { radius } = layout
  const card = findClientCard(layout, get.client, 'read')
  const at = (name: QuorumNodeName) => layout.positions.get(name) as Point
  return {
    title: MOVE_READ_QUORUM_MENU_ITEM.label,
    start,
    targetAt: ({ from, to }) =>
      getReadQuorumAfterDrag(row, start, (name) => at(name).x, from.x, to.x + (Math.sign(to.x - from.x) * radius) / 2),
    adjacentTarget: (set, side) => getNextOrPreviousReadQuorum(row, set, side),
    preview(set) {
      const ghost = (
        <>
          {card && <DragPreviewLine path={quorumRegionPath(card, set, layout)} />}
          {set.map((name) => (
            <DropTargetOutline key={name} at={at(name)} width={2 * radius + 8} />
          ))}
        </>
      )
      if (set.every((name) => start.includes(name)))
        return {
          description: say`The read quorum is ${formatNames(set)}. Move it to other replicas; its size stays the same.`,
          actions: [],
          ghost,
        }
      return {
        description: say`Release to make ${nodeInSentence(get.client)} repeat the read of ${keyInSentence(get.key)} ${changedValueInSentence(`from ${formatNames(set)}`)}.${describeOverlap(set, writeQuorumOf(put))}`,
        actions: [{ do: 'get', client: get.client, key: get.key, from: set, ...(get.level && { r: get.level }) }],
        ghost,
      }
    },
  }
}

function describeOverlap(read: readonly QuorumNodeName[], write: readonly QuorumNodeName[]): Sentence {
  if (write.length === 0) return []
  const both = read.filter((name) => write.includes(name))
  return both.length === 0
    ? say` This quorum ${wrongValueInSentence('does not overlap the write quorum')}.`
    : say` This quorum overlaps the write quorum in ${formatNames(both)}.`
}

/**
 * Returns the next or previous quorum of the same size. Repeated calls visit each quorum once, from leftmost to
 * rightmost.
 */
export function getNextOrPreviousReadQuorum(
  row: readonly QuorumNodeName[],
  set: readonly QuorumNodeName[],
  side: -1 | 1,
): readonly QuorumNodeName[] {
  // The code below moves flags to the right. To get the next quorum, the flags mark the members. To get the previous
  // quorum, they mark the non-members, because moving those to the right moves the members to the left.
  const flags = row.map((name) => set.includes(name) === side > 0)
  const last = flags.findLastIndex((flag, i) => flag && flags[i + 1] === false)
  if (last < 0) return set
  const next = [...flags.slice(0, last), false, true, ...flags.slice(last + 2).reverse()]
  return row.filter((_, i) => next[i] === side > 0)
}

/**
 * Returns the read quorum after its region was dragged from x = `from` to x = `to`. Replicas that the drag passed are
 * added. The members farthest from the pointer are removed, so that the size stays the same.
 */
export function getReadQuorumAfterDrag(
  row: readonly QuorumNodeName[],
  set: readonly QuorumNodeName[],
  xOf: (name: QuorumNodeName) => number,
  from: number,
  to: number,
): readonly QuorumNodeName[] {
  const isPassed = (name: QuorumNodeName) => (xOf(name) - from) * (xOf(name) - to) <= 0
  const kept = row
    .filter((name) => set.includes(name) || isPassed(name))
    .sort((a, b) => Math.abs(xOf(a) - to) - Math.abs(xOf(b) - to))
    .slice(0, set.length)
  return row.filter((name) => kept.includes(name))
}
