import { withoutItems } from '../../../../../engine/text/collections.ts'
import {
  type DhtLookupHop,
  type DhtLookupRun,
  getLookupHopsAtStep,
  getNodesReachedUpToStep,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { Size } from '../../../../../scene/graphics/figureSpace.ts'
import { type BezierCurve, formatSvgPoint, type Point } from '../../../../../scene/graphics/geometry.ts'
import { type CenteredRect, estimateDhtTextWidth } from '../../../layout/overlayLayout.ts'

export interface DhtDiagramShape {
  readonly kind: 'band' | 'line' | 'mesh' | 'cell' | 'chosen' | 'owned' | 'keyWay' | 'key' | 'dot' | 'vacant' | 'cross'
  readonly path: string
}

export interface DhtDiagramLabel {
  readonly kind: 'plain' | 'failed' | 'digit' | 'keyDigit'
  readonly text: string
  readonly at: Point
  readonly anchor?: 'end'
}

/** The pill-shaped label of a node that the lookup has reached. */
export interface DhtPillShapedLabel extends CenteredRect {
  readonly id: DhtId
}

export interface DhtDiagramArrow {
  readonly leg: DhtLookupHop
  /** There are several curves if the hop wraps around an edge of CAN's square. */
  readonly curves: readonly BezierCurve[]
}

/** The contents of one column's diagram, in drawing order. */
export interface DhtDiagramLayout {
  readonly shapes: readonly DhtDiagramShape[]
  readonly arrows: readonly DhtDiagramArrow[]
  readonly words: readonly DhtDiagramLabel[]
  readonly pills: readonly DhtPillShapedLabel[]
}

/** Lays out the diagram of one DHT. If `isNamed` is true, every node is labeled with its ID. */
export type DhtDiagramLayoutFunction = (
  run: DhtLookupRun,
  step: number,
  size: Size,
  isNamed: boolean,
) => DhtDiagramLayout

export const createDhtPillShapedLabel = (id: DhtId, at: Point): DhtPillShapedLabel => ({
  id,
  at,
  height: 24,
  width: Math.max(24, estimateDhtTextWidth(id) + 8),
})

export const createDhtDiagramLabel = ({ testbed }: DhtLookupRun, id: DhtId, at: Point): DhtDiagramLabel => ({
  kind: testbed.failed.has(id) ? 'failed' : 'plain',
  text: String(id),
  at,
})

/** Labels the nodes `ids`. A highlighted node gets a pill, which `pillSize` can resize. The others get plain text. */
export function labelDhtNodes(
  run: DhtLookupRun,
  ids: readonly DhtId[],
  highlighted: readonly (DhtId | null)[],
  positionOf: (id: DhtId) => Point,
  pillSize: (id: DhtId) => Partial<Size>,
): Pick<DhtDiagramLayout, 'words' | 'pills'> {
  return {
    words: withoutItems(ids, highlighted).map((id) => createDhtDiagramLabel(run, id, positionOf(id))),
    pills: ids
      .filter((id) => highlighted.includes(id))
      .map((id) => ({ ...createDhtPillShapedLabel(id, positionOf(id)), ...pillSize(id) })),
  }
}

/** Returns the nodes that the lookup has reached so far, and the nodes that it contacts in this step. */
export function getReachedOrContactedDhtNodes(run: DhtLookupRun, step: number): DhtId[] {
  return [...getNodesReachedUpToStep(run, step), ...getLookupHopsAtStep(run, step).map(({ to }) => to)]
}

export const svgCirclePath = ({ x, y }: Point, r: number): string =>
  `M${formatSvgPoint({ x: x - r, y })}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
