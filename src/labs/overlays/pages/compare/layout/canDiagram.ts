import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { CanNodeState } from '../../../../../protocols/overlays/can/state.ts'
import { type CanZone, idToTorusPoint } from '../../../../../protocols/overlays/can/zones.ts'
import { curveSection, rectCenter } from '../../../../../scene/graphics/geometry.ts'
import { createBentCurveBetween, rectToSvgPath, svgDiamondPath, trimCurveAtNodeEdges } from '../../../layout/curves.ts'
import { canPointToPixels, canZoneToPixelRect, shortestCurveOnTorus } from '../../../layout/torus.ts'
import type { DhtDiagramLayoutFunction } from './diagramLayout.ts'
import { getReachedOrContactedDhtNodes, labelDhtNodes } from './diagramLayout.ts'

/** With more zones than this, the borders are drawn thinner, so that they do not obscure the lookup path. */
const MAX_OUTLINED_ZONES = 64

/**
 * Lays out CAN as a square of zones. In a large network, the start node gets no label, because a label would cover
 * several hops. Its zone is outlined instead.
 */
export const layOutCanDiagram: DhtDiagramLayoutFunction = (run, step, { width, height }, isNamed) => {
  const { workload, testbed, responsible } = run
  const side = Math.min(width, height) - 2
  const square = { x: (width - side) / 2, y: (height - side) / 2, width: side, height: side }
  // Returns the box of a node's zone. On this page no node takes over a crashed node's zone, so each node has exactly
  // one.
  const boxOf = (id: DhtId) => canZoneToPixelRect(square, (testbed.tables.get(id) as CanNodeState).zones[0] as CanZone)
  const middle = (id: DhtId) => rectCenter(boxOf(id))
  const outline = (ids: Iterable<DhtId>) => Array.from(ids, (id) => rectToSvgPath(boxOf(id))).join('')
  const visited = getReachedOrContactedDhtNodes(run, step)
  const named = isNamed ? [...testbed.tables.keys()] : []
  const extent = (id: DhtId) => (visited.includes(id) ? { width: 20, height: 20 } : { width: 14, height: 12 })
  return {
    shapes: [
      { kind: 'vacant', path: outline(testbed.failed) },
      { kind: workload.nodes > MAX_OUTLINED_ZONES ? 'mesh' : 'line', path: outline(testbed.tables.keys()) },
      { kind: 'chosen', path: isNamed ? '' : outline([run.from]) },
      { kind: 'owned', path: outline(responsible === undefined ? [] : [responsible]) },
      { kind: 'key', path: svgDiamondPath(canPointToPixels(square, idToTorusPoint(run.key, workload)), 6) },
    ],
    arrows: run.queries.map((leg) => {
      const from = middle(leg.from)
      const { pieces } = shortestCurveOnTorus(square, from, middle(leg.to), (to) =>
        isNamed
          ? trimCurveAtNodeEdges(createBentCurveBetween(from, to, 0), extent(leg.from), extent(leg.to))
          : createBentCurveBetween(from, to, 0),
      )
      return { leg, curves: pieces.map(({ curve, start, end }) => curveSection(curve, start, end)) }
    }),
    ...labelDhtNodes(run, named, visited, middle, (id) => ({ height: 19, width: Math.min(24, boxOf(id).width) })),
  }
}
