import { group, mean } from 'd3-array'
import { getMerkleChildren, getMerkleLevel, MERKLE_ROOT_PATH } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'

export type MerkleNodeShape = ReturnType<typeof layOutMerkleTrees>['trees'][number]['nodes'][number]

/** A tree up to this depth is drawn in full. Of a deeper tree, only the compared parts are drawn. */
const MAX_FULLY_DRAWN_DEPTH = 3
const MAX_ROWS = 16
/** The font size of the keys that are listed between the two trees. */
const FONT_SIZE = 13
/** The space for the keys between the two trees is the fraction `part` of the width, but at least `least` pixels. */
const MIDDLE = { part: 0.36, least: 90 } as const
/** The distance from each root to the nearest side of the drawing, in pixels. */
const EDGE = 14
/** If the rows are closer together than this, only the keys that differ are shown, or none at all. */
const MIN_PITCH = { allKeys: 16, differingKeys: 12 } as const

/**
 * Lays out two mirrored trees in a box of the given size, with the roots on the outside, the leaves on the inside and
 * the keys in the middle.
 */
export function layOutMerkleTrees(shown: MerkleComparisonViewModel, width: number, height: number) {
  const rows = rowsOf(shown)
  const pitch = height / Math.max(1, rows.length)
  const radius = clamp(pitch * 0.38, 3, 12)
  const middle = Math.max(MIDDLE.least, width * MIDDLE.part)
  const deepest = Math.max(1, ...rows.map(getMerkleLevel))
  const step = ((width - middle) / 2 - EDGE - radius) / deepest
  const yOf = new Map(rows.map((path, i) => [path, (i + 0.5) * pitch]))
  const ys = nodeYPositions(yOf, deepest)
  const placed = [...ys.keys()]
  const xOf = (path: string) => EDGE + getMerkleLevel(path) * step
  const keysWidth = middle - 2 * radius - 12
  return {
    radius,
    trees: [shown.by, shown.other].map((name, side) => {
      const at = (path: string): Point => ({ x: side === 0 ? xOf(path) : width - xOf(path), y: ys.get(path) as number })
      return {
        nodes: placed.map((path) => ({
          path,
          at: at(path),
          outcome: shown.outcome(path),
          hash: shown.hash(path, name),
        })),
        edges: placed
          .filter((path) => path !== MERKLE_ROOT_PATH)
          .map((path) => ({
            from: at(path.slice(0, -1)),
            to: at(path),
            /** Whether the edge leads to a node that was compared. */
            seen: shown.outcome(path) !== 'unseen',
          })),
      }
    }),
    keys: rows.flatMap((path) => {
      const keys =
        pitch < MIN_PITCH.differingKeys
          ? []
          : shown.keysOf(path).filter(({ differs }) => differs || pitch >= MIN_PITCH.allKeys)
      if (keys.length === 0 || getMerkleLevel(path) < shown.depth) return []
      const text = truncateTextToWidth(keys.map(({ key }) => key).join(', '), keysWidth, FONT_SIZE)
      return { path, text, at: { x: width / 2, y: yOf.get(path) as number }, differs: keys.some((key) => key.differs) }
    }),
  }
}

/** Returns the deepest drawn nodes from top to bottom: the leaves, and the nodes whose children were not compared. */
function rowsOf(shown: MerkleComparisonViewModel): string[] {
  const isWhole = shown.depth <= MAX_FULLY_DRAWN_DEPTH
  const rowsUnder = (path: string): string[] => {
    const isEnd = getMerkleLevel(path) === shown.depth || !(isWhole || shown.outcome(path) === 'different')
    return isEnd ? [path] : getMerkleChildren(path).flatMap(rowsUnder)
  }
  const rows = rowsUnder(MERKLE_ROOT_PATH)
  if (rows.length <= MAX_ROWS) return rows
  // If there are too many rows, prefer those that differ.
  const different = rows.filter((path) => shown.outcome(path) === 'different')
  return (different.length > 0 ? different : rows).slice(0, MAX_ROWS)
}

/** Returns the y coordinate of each node, centered on its children. */
function nodeYPositions(rows: ReadonlyMap<string, number>, deepest: number): Map<string, number> {
  const ys = new Map(rows)
  for (let level = deepest; level > 0; level--) {
    const here = [...ys.keys()].filter((path) => getMerkleLevel(path) === level)
    for (const [parent, children] of group(here, (path) => path.slice(0, -1)))
      ys.set(parent, mean(children, (path) => ys.get(path)) as number)
  }
  return ys
}
