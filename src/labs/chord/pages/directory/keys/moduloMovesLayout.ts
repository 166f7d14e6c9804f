import { group, range, sort } from 'd3-array'
import { maxOverItems } from '../../../../../engine/text/collections.ts'
import { nodeByModuloHashing } from '../../../../../protocols/chord/keyAssignment.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../../../scene/graphics/geometry.ts'

/** The distance between the centers of two keys. All lengths are in the units of the figure's view box. */
const KEY_PITCH = 37
const BOX_GAP = 6
const PADDING = 6
/** The space for the arrows between the rows, for the labels above, below and left of them, and for a line of keys. */
const SPACE = {
  wide: { arrows: 190, outside: 30, left: 138, line: KEY_PITCH },
  narrow: { arrows: 54, outside: 49, left: 0, line: 23 },
} as const

/**
 * Lays out one row of node boxes for each node count, and one arrow for each key that changes its node.
 * @param counts the number of nodes before a change, and after it if there is a change.
 */
export function layOutModuloMoves(keys: readonly DhtId[], counts: readonly number[], isNarrow: boolean) {
  const space = SPACE[isNarrow ? 'narrow' : 'wide']
  const columns = isNarrow ? 1 : 2
  const boxWidth = columns * (KEY_PITCH + PADDING / 2)
  const leftOf = (node: number) => space.left + (node - 1) * (boxWidth + BOX_GAP) + BOX_GAP / 2
  let bottom = space.outside - space.arrows
  const rows = counts.map((count) => {
    const keysByNode = group(keys, (key) => nodeByModuloHashing(key, count))
    const lines = Math.ceil(maxOverItems([...keysByNode.values()], ({ length }) => length, 1) / columns)
    const [y, height] = [bottom + space.arrows, lines * space.line + 2 * PADDING]
    bottom = y + height
    const positionOf = (key: DhtId): Point => {
      const node = nodeByModuloHashing(key, count)
      const i = keysByNode.get(node)?.indexOf(key) ?? 0
      return {
        x: leftOf(node) + (boxWidth * ((i % columns) + 0.5)) / columns,
        y: y + PADDING + space.line * (Math.floor(i / columns) + 0.5),
      }
    }
    const boxes = range(1, count + 1).map((node) => ({ node, x: leftOf(node), y, width: boxWidth, height }))
    return { count, y, height, boxes, positionOf }
  })

  const [before = 1, after = before] = counts
  const moved = keys.filter((key) => nodeByModuloHashing(key, before) !== nodeByModuloHashing(key, after))
  // The arrows of a box are ordered by their other end, so that they do not cross each other at the box.
  const arrowEnd = (key: DhtId, count: number, otherCount: number) => {
    const node = nodeByModuloHashing(key, count)
    const neighbors = moved.filter((other) => nodeByModuloHashing(other, count) === node)
    const i = sort(neighbors, (other) => nodeByModuloHashing(other, otherCount)).indexOf(key)
    return leftOf(node) + (boxWidth * (i + 1)) / (neighbors.length + 1)
  }
  const top = space.outside + (rows[0]?.height ?? 0)
  const middle = top + space.arrows / 2
  const arrows = moved.map((key) => {
    const [from, to] = [arrowEnd(key, before, after), arrowEnd(key, after, before)]
    return {
      key,
      isToNewNode: nodeByModuloHashing(key, after) > before,
      path: `M${from} ${top + 3}C${from} ${middle} ${to} ${middle} ${to} ${top + space.arrows - 4}m-3.5 -6l3.5 6l3.5 -6`,
    }
  })
  return { size: { width: leftOf(Math.max(...counts) + 1), height: bottom + space.outside }, rows, arrows, middle }
}
