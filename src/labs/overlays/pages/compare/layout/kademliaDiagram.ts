import { sort } from 'd3-array'
import { distinctItems } from '../../../../../engine/text/collections.ts'
import { getLookupHopsAtStep } from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import { type DhtId, sortIdsAscending } from '../../../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../../../scene/graphics/geometry.ts'
import { clamp } from '../../../../../scene/graphics/geometry.ts'
import { svgDiamondPath } from '../../../layout/curves.ts'
import { layOutIdTree } from '../../../layout/idTree.ts'
import { estimateDhtTextWidth } from '../../../layout/overlayLayout.ts'
import type { DhtDiagramLayoutFunction } from './diagramLayout.ts'
import { labelDhtNodes } from './diagramLayout.ts'

const MIN_ROW_HEIGHT = 15

/**
 * Lays out Kademlia as a binary tree of IDs. In a large network, the tree shows only the nodes that the lookup queries.
 * If these do not all fit, it prefers those that are queried at or near `step`.
 */
export const layOutKademliaDiagram: DhtDiagramLayoutFunction = (run, step, { width, height }, isNamed) => {
  const { workload, testbed, queries, from, owner } = run
  const queried = sort(queries, (query) => Math.abs(query.step - step)).map(({ to }) => to)
  const ids = sortIdsAscending(
    isNamed
      ? testbed.tables.keys()
      : distinctItems([from, owner ?? from, ...queried]).slice(0, Math.max(2, height / MIN_ROW_HEIGHT)),
  )
  const label = estimateDhtTextWidth(2 ** workload.bits) + 16
  const box = { x: 2, y: 4, width: 0.68 * width - label, height: height - 8 }
  const tree = layOutIdTree(ids, workload.bits, box, run.key)
  const right = box.x + box.width + label
  const at = (id: DhtId, x: number): Point => ({ x, y: (tree.leaves.get(id) as Point).y })
  const highlighted = [from, ...(step < run.end ? getLookupHopsAtStep(run, step).map(({ to }) => to) : [owner])]
  return {
    shapes: [
      { kind: 'line', path: tree.edges.map(({ path }) => path).join('') },
      { kind: 'keyWay', path: tree.key?.path ?? '' },
      { kind: 'key', path: tree.key ? svgDiamondPath(tree.key.at, 6) : '' },
    ],
    arrows: queries
      .filter(({ to }) => tree.leaves.has(to))
      .map((leg) => {
        const [start, to] = [at(from, right + 2), at(leg.to, right + 2)]
        const x = right + (width - right) * (0.4 + (0.8 * Math.abs(to.y - start.y)) / height)
        return { leg, curves: [{ from: start, control: at(from, x), control2: at(leg.to, x), to }] }
      }),
    ...labelDhtNodes(
      run,
      ids,
      highlighted,
      (id) => at(id, right - label / 2),
      () => ({ height: clamp(tree.pitch, 14, 24) }),
    ),
  }
}
