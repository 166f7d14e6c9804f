import { withoutItems } from '../../../../../engine/text/collections.ts'
import {
  type DhtLookupRun,
  getLookupHopsAtStep,
  getNodesReachedUpToStep,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { formatSvgPoint, type Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import { estimateDhtTextWidth } from '../../../layout/overlayLayout.ts'
import type { DhtDiagramLabel, DhtDiagramLayout, DhtPillShapedLabel } from './diagramLayout.ts'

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
  pillSize: (id: DhtId) => Partial<ElementSize>,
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
