import {
  type DhtLookupRun,
  getLookupHopsAtStep,
  getNodesReachedByStep,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../../../scene/graphics/fitText.ts'
import { formatSvgPoint, type Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import type { DhtDiagramLabel, DhtDiagramNodeLabel } from './diagramLayout.ts'

export const ZERO_SIZE: ElementSize = { width: 0, height: 0 }

export const estimateIdWidth = (id: DhtId): number => estimateTextWidth(String(id), 13)

export const createDhtNodePill = (id: DhtId, at: Point, height = 24): DhtDiagramNodeLabel => ({
  id,
  at,
  height,
  width: Math.max(24, estimateIdWidth(id) + 8),
})

export const createDhtDiagramLabel = ({ testbed }: DhtLookupRun, id: DhtId, at: Point): DhtDiagramLabel => ({
  kind: testbed.failed.has(id) ? 'failed' : 'plain',
  text: String(id),
  at,
})

/** Returns the nodes that the lookup has reached so far, and the nodes that it contacts in this step. */
export function getVisitedDhtNodes(run: DhtLookupRun, step: number): DhtId[] {
  return [...getNodesReachedByStep(run, step), ...getLookupHopsAtStep(run, step).map(({ to }) => to)]
}

export const svgCirclePath = ({ x, y }: Point, r: number): string =>
  `M${formatSvgPoint({ x: x - r, y })}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`
