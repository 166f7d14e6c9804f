import { use, useMemo } from 'react'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { PixelBounds } from '../../../scene/graphics/camera.ts'
import { ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import type { StageState } from '../../../ui/stage/useStage.ts'
import type { RingLayout } from '../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { layOutRingWithSidePanel, type RingSidePanelLayout } from '../layout/sidePanelLayout.ts'
import { layOutRingWithCards, summaryCardWidthBesideRing, withSpaceForMachineLabels } from '../layout/stageLayout.ts'

/**
 * The positions of the ring and of the content beside it. That content is either a side panel (`side`), or node cards
 * and an optional summary card.
 */
export interface ChordStageLayout {
  readonly ring: RingLayout
  readonly side?: { readonly panel: RingSidePanelLayout; readonly bounds: PixelBounds }
  /** The width of the summary card, if it fits beside the ring. */
  readonly summary?: number | undefined
}

/** The ring is drawn slightly smaller on a phone. */
const PHONE_ZOOM = 0.88

export function useChordStageLayout(
  { size, presenting, zoom: pageZoom }: StageState,
  { bits, virtualNodes }: ChordConfig,
  hasSidePanel: boolean,
  nodeCount: number,
): ChordStageLayout | undefined {
  // Whether to reserve space for the summary card beside the ring. A ring with many nodes gets no such space,
  // because the zoom buttons appear there.
  const hasSummary =
    !areRingNodesDrawnAsDots(nodeCount) &&
    use(ComparedRunLetterContext) === undefined &&
    use(NodeMenusInStackLayerContext) === undefined &&
    !presenting
  return useMemo(() => {
    if (size === undefined) return undefined
    const zoom = size.width < STAGE_PHONE_BREAKPOINT_px ? Math.min(PHONE_ZOOM, pageZoom) : pageZoom
    const lettered = (ring: RingLayout) => (virtualNodes > 1 ? withSpaceForMachineLabels(ring) : ring)
    if (hasSidePanel) {
      const { ring, ...side } = layOutRingWithSidePanel(size, 2 ** bits, zoom, presenting)
      return { ring: lettered(ring), side }
    }
    const summary = hasSummary ? summaryCardWidthBesideRing(size, 2 ** bits) : undefined
    return { ring: lettered(layOutRingWithCards(size, 2 ** bits, zoom, presenting, summary)), summary }
  }, [size, bits, virtualNodes, hasSidePanel, hasSummary, pageZoom, presenting])
}
