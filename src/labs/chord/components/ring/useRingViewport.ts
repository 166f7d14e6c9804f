import { type RefObject, useCallback, useLayoutEffect, useMemo, useState } from 'react'
import type { Address } from '../../../../engine/kernel/role.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import type { Camera } from '../../../../scene/graphics/camera.ts'
import { useCamera } from '../../../../store/cameraStore.ts'
import { useSession } from '../../../../store/session/session.ts'
import { useChosenNode } from '../../../../store/view.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { useStableValue } from '../../../../ui/hooks/useStableValue.ts'
import { type FigureLayoutWithViewportSize, useStageCamera } from '../../../../ui/stage/zoom/useStageCamera.ts'
import { centerOfFigure, type RingLayout, ringPointAtId } from '../../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots } from '../../../dht/ring/ringNodes.ts'
import { adjustCameraToResizedRing, keepRingVisible, maxRingZoom } from '../../../dht/ring/ringViewport.ts'
import { computeRingViewport, MAX_NODES_AND_KEYS_IN_SVG } from '../../layout/ringViewport.ts'
import { buildRingSnapshot, isSameRingSnapshot, listStoredRingKeys } from '../../model/ringSnapshot.ts'
import type { ChordFrame } from '../../typedRun.ts'
import { useChordRun } from '../../typedRun.ts'

interface ViewportInput {
  readonly frame: ChordFrame
  readonly focus: DisplayedStepDetails
  readonly selected: DhtId | undefined
  readonly layout: RingLayout | undefined
  readonly size: ElementSize | undefined
  /** Whether keys are shown, and whether the table view replaces the figure. */
  readonly toggles: { readonly keys: boolean; readonly table: boolean }
}

/**
 * Returns the visible part of the ring after zooming and panning. `scene` remains the same object across steps that do
 * not change the ring, so the ring need not be redrawn.
 */
export function useRingViewport(
  box: RefObject<HTMLDivElement | null>,
  { frame, focus, selected, layout, size, toggles: { keys, table } }: ViewportInput,
) {
  const subject = useSession((session) => session.opened?.source.builtIn ?? session.opened?.scenario.title)
  const now = useMemo(() => buildRingSnapshot(frame, focus), [frame, focus])
  const snapshot = useStableValue(now, isSameRingSnapshot)
  const itemCount = useMemo(
    () => snapshot.ids.length + (keys ? listStoredRingKeys(snapshot).length : 0),
    [snapshot, keys],
  )
  // Zooming and panning are offered only if the ring has so many nodes that they are drawn as dots.
  const movable = areRingNodesDrawnAsDots(snapshot.ids.length) && !table
  const usesCanvas = itemCount > MAX_NODES_AND_KEYS_IN_SVG
  const camera = useStageCamera(box, {
    subject,
    size,
    layout,
    maxZoom: movable && layout ? maxRingZoom(layout, snapshot.ids.length) : 1,
    mapToLayout: carryCameraOver,
    constrain: keepRingVisible,
    anchor: () =>
      layout && selected !== undefined ? { point: ringPointAtId(layout, selected), place: layout.centre } : undefined,
    handlesDoubleClick: useCallback((event) => (event.target as Element).closest('[data-node]') !== null, []),
  })
  const scene = useMemo(
    () => layout && size && computeRingViewport(snapshot, layout, camera, size, usesCanvas),
    [snapshot, layout, camera, size, usesCanvas],
  )
  const [hovered, setHovered] = useState<DhtId>()
  const hover = setHovered as (id: Address | undefined) => void
  return { scene, movable, hovered: usesCanvas ? hovered : undefined, hover: usesCanvas ? hover : undefined }
}

function carryCameraOver(
  camera: Camera,
  before: FigureLayoutWithViewportSize<RingLayout>,
  after: FigureLayoutWithViewportSize<RingLayout>,
) {
  return adjustCameraToResizedRing(camera, framed(before), framed(after))
}

function framed({ layout, size }: FigureLayoutWithViewportSize<RingLayout>) {
  return { layout, middle: centerOfFigure(size) }
}

/**
 * On a zoomed ring, pans to the node that the user selects with the keyboard, in a table or on a card. If the option
 * "Follow the active node" is on, also pans to the active node.
 */
export function usePanToActiveRingNode(activeNode: DhtId | undefined, layout: RingLayout | undefined): void {
  const { controls, following } = useCamera()
  const frame = useChordRun()?.frame
  const chosen = useChosenNode() as DhtId | undefined
  // biome-ignore lint/correctness/useExhaustiveDependencies: run at every step, even if the user has moved the camera
  useLayoutEffect(() => {
    if (following && activeNode !== undefined && layout !== undefined)
      controls?.reveal(ringPointAtId(layout, activeNode), layout.centre)
  }, [controls, following, activeNode, layout, frame])
  useLayoutEffect(() => {
    if (typeof chosen === 'number' && layout !== undefined)
      controls?.reveal(ringPointAtId(layout, chosen), layout.centre)
  }, [controls, chosen, layout])
}
