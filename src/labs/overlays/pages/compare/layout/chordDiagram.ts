import { type DhtId, sortIdsAscending } from '../../../../../protocols/dht/identifiers.ts'
import {
  createCrossMarkSvgPath,
  distance,
  formatSvgPoint,
  interpolatePoints,
  pointBeforeEndOfLine,
} from '../../../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../../../scene/graphics/ringGeometry.ts'
import { ringPointAtId } from '../../../../../scene/graphics/ringGeometry.ts'
import { svgDiamondPath, trimCurveAtNodeEdges } from '../../../layout/curves.ts'
import { createRingSpreader } from '../../../layout/prefixLayout.ts'
import type { DhtDiagramLayoutFunction } from './diagramLayout.ts'
import { getReachedOrContactedDhtNodes, labelDhtNodes, svgCirclePath } from './diagramLayout.ts'

/** More dots than this would merge into a second ring, so larger networks show only the nodes on the lookup path. */
const MAX_NODE_DOTS = 64
const LABEL_OFFSET = 20
const LABEL_GAP = 23

/**
 * Lays out Chord. Hops are drawn inside the ring. Node labels are outside, where they do not hide the short final hops.
 */
export const layOutChordDiagram: DhtDiagramLayoutFunction = (run, step, { width, height }, isNamed) => {
  const { workload, testbed, queries } = run
  const size = 2 ** workload.bits
  const centre = { x: width / 2, y: height / 2 }
  const margin = isNamed ? LABEL_OFFSET + 7 : 8
  const ring: RingLayout = { centre, radius: Math.min(width / 2 - margin, height / 2 - margin - 4), size }
  const on = (id: DhtId) => ringPointAtId(ring, id)
  const named = isNamed ? sortIdsAscending(testbed.tables.keys()) : []
  const spread = createRingSpreader(named, (LABEL_GAP * size) / (2 * Math.PI * (ring.radius + LABEL_OFFSET)), size)
  const beside = (id: DhtId) => ringPointAtId(ring, spread(id), LABEL_OFFSET)
  const ids = workload.nodes <= MAX_NODE_DOTS ? [...testbed.tables.keys()] : [run.from, ...queries.map(({ to }) => to)]

  return {
    shapes: [
      { kind: 'band', path: svgCirclePath(centre, ring.radius) },
      {
        kind: 'line',
        path: named
          .map((id) => `M${formatSvgPoint(on(id))}L${formatSvgPoint(pointBeforeEndOfLine(on(id), beside(id), 10))}`)
          .join(''),
      },
      { kind: 'chosen', path: svgCirclePath(on(run.from), 6) },
      { kind: 'dot', path: ids.map((id) => (testbed.failed.has(id) ? '' : svgCirclePath(on(id), 3))).join('') },
      {
        kind: 'cross',
        path: ids.map((id) => (testbed.failed.has(id) ? createCrossMarkSvgPath(on(id), 3) : '')).join(''),
      },
      { kind: 'key', path: svgDiamondPath(on(run.key), 6) },
    ],
    arrows: queries.map((leg) => {
      const [from, to] = [on(leg.from), on(leg.to)]
      const control = pointBeforeEndOfLine(
        centre,
        interpolatePoints(from, to, 0.5),
        Math.min(44, 12 + distance(from, to)),
      )
      return {
        leg,
        curves: [trimCurveAtNodeEdges({ from, control, to }, { width: 0, height: 0 }, { width: 6, height: 6 })],
      }
    }),
    ...labelDhtNodes(run, named, getReachedOrContactedDhtNodes(run, step), beside, () => ({ height: 19 })),
  }
}
