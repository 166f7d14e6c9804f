import type { DhtLookupHop, DhtLookupRun } from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { BezierCurve, Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import type { CenteredRect } from '../../../layout/overlayLayout.ts'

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
  size: ElementSize,
  isNamed: boolean,
) => DhtDiagramLayout
