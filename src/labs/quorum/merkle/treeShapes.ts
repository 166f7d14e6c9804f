import { group, mean } from 'd3-array'
import { createMap, maxOverItems } from '../../../engine/text/collections.ts'
import { getMerkleChildren, getMerkleLevel, MERKLE_ROOT_PATH } from '../../../protocols/quorum/anti-entropy/merkle.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'

/** A tree up to this depth is drawn in full. Of a deeper tree, only the compared parts are drawn. */
const MAX_FULLY_DRAWN_DEPTH = 3
const MAX_ROWS = 16
/** The space for the keys between the two trees is the fraction `part` of the width, but at least `least` pixels. */
const MIDDLE = { part: 0.36, least: 224 } as const
/** The size of a tree node that shows the first digits of its hash. */
const HASH_LABEL = { width: 62, height: 24, digits: 4 } as const
/** If the rows are closer together than this, only the keys that differ are shown, or none at all. */
const MIN_PITCH = { allKeys: 16, differingKeys: 12 } as const

/**
 * Lays out two mirrored trees in a box of the given size, with the roots on the outside, the leaves on the inside and
 * each replica's keys beside its leaves. If space is short, a tree node shrinks to a circle without its hash.
 */
export function layOutMerkleTrees(shown: MerkleComparisonViewModel, width: number, height: number) {
  const rows = rowsOf(shown)
  const pitch = height / Math.max(1, rows.length)
  const middle = Math.max(MIDDLE.least, width * MIDDLE.part)
  const treeWidth = (width - middle) / 2
  const deepest = maxOverItems(rows, getMerkleLevel, 1)
  const showsHashes = pitch >= 2 * HASH_LABEL.height && treeWidth >= HASH_LABEL.width * (1 + 0.56 * deepest)
  const diameter = clamp(pitch * 0.76, 6, HASH_LABEL.height)
  const hasSpaceForRootHash =
    shown.depth <= MAX_FULLY_DRAWN_DEPTH && pitch >= HASH_LABEL.height && treeWidth >= HASH_LABEL.width + diameter
  const nodeSize = { width: showsHashes ? HASH_LABEL.width : diameter, height: diameter }
  const ys = nodeYPositions(
    createMap(rows, (_, i) => (i + 0.5) * pitch),
    deepest,
  )
  const fontSize = middle > 250 ? 15 : 13
  const leaves = rows.filter((path) => getMerkleLevel(path) === shown.depth)
  const isDifferent = (leaf: string) =>
    shown.outcome(leaf) === 'different' ||
    shown.keysOf(leaf).some((key) => shown.stores(shown.by, key) !== shown.stores(shown.other, key))
  return {
    nodeSize,
    fontSize,
    /** The highlights behind the leaves whose keys differ. */
    bands: leaves
      .filter(isDifferent)
      .map((leaf) => rectCenteredAt({ x: width / 2, y: ys.get(leaf) as number }, middle - 4, diameter + 4)),
    trees: [shown.by, shown.other].map((name, side) => {
      const hashes = shown.treeOf(name)
      const mirrored = (x: number, path: string): Point => ({
        x: side === 0 ? x : width - x,
        y: ys.get(path) as number,
      })
      const at = (path: string) =>
        mirrored(nodeSize.width / 2 + (getMerkleLevel(path) / deepest) * (treeWidth - nodeSize.width), path)
      return {
        hashes,
        nodes: Array.from(ys.keys(), (path) => {
          // The root has free space toward the leaves, so it keeps its hash after the other nodes have lost theirs.
          const isWideRoot = path === MERKLE_ROOT_PATH && hasSpaceForRootHash
          const center = isWideRoot ? mirrored(HASH_LABEL.width / 2, path) : at(path)
          return {
            path,
            at: center,
            width: isWideRoot ? HASH_LABEL.width : nodeSize.width,
            parentAt: at(path.slice(0, -1) || path),
            outcome: shown.outcome(path),
            label: showsHashes || isWideRoot ? hashes[path]?.slice(0, HASH_LABEL.digits) : '',
          }
        }),
        keys: leaves
          .filter((leaf) => shown.keysOf(leaf).length > 0)
          .filter((leaf) => pitch >= (isDifferent(leaf) ? MIN_PITCH.differingKeys : MIN_PITCH.allKeys))
          .map((path) => {
            const keys = shown
              .keysOf(path)
              .map((key) => (shown.hasReceived(name, key) ? `got ${key}` : shown.stores(name, key) ? key : `no ${key}`))
            const isAllNew = keys.length > 1 && shown.keysOf(path).every((key) => shown.hasReceived(name, key))
            const text = truncateTextToWidth(
              isAllNew ? `got ${keys.length} keys` : keys.join(', '),
              middle / 2 - 12,
              fontSize,
            )
            return { path, text, at: mirrored(treeWidth + 8, path), differs: isDifferent(path) }
          }),
      }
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
