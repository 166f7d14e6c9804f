import { useLayoutEffect, useMemo } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { Camera } from '../../../../scene/graphics/camera.ts'
import { toScreenPoint } from '../../../../scene/graphics/figureSpace.ts'
import type { RingLayout } from '../../../../scene/graphics/ringGeometry.ts'
import { centerOfFigure, ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { useCamera } from '../../../../store/cameraStore.ts'
import { useSession } from '../../../../store/session/session.ts'
import type { StageState } from '../../../../ui/stage/useStage.ts'
import type { FigureLayoutWithViewportSize } from '../../../../ui/stage/zoom/useStageCamera.ts'
import { useStageCamera } from '../../../../ui/stage/zoom/useStageCamera.ts'
import { adjustCameraToResizedRing, keepRingVisible, maxRingZoom } from '../../../dht/ring/ringViewport.ts'
import type { ChordScene } from '../../scene.ts'

/**
 * Lets the user zoom and pan a large ring. The view follows the node that the user selects with the keyboard, in a table
 * or on a card. If the option "Follow the active node" is on, it also follows the active node.
 */
export function useRingCamera({ box, size }: Pick<StageState, 'box' | 'size'>, scene: ChordScene): void {
  const { space, ring, frame, selected, clicked, stepFocus, shapes } = scene
  const subject = useSession((session) => session.opened?.source.builtIn ?? session.opened?.scenario.title)
  // Gestures are measured in screen pixels.
  const layout = useMemo(
    (): RingLayout => ({
      centre: toScreenPoint(space, ring.centre),
      radius: ring.radius * space.zoom,
      size: ring.size,
    }),
    [space, ring],
  )
  useStageCamera(box, {
    subject,
    size,
    layout,
    maxZoom: scene.isMovable ? maxRingZoom(ring, shapes.viewport.snapshot.ids.length) : 1,
    mapToLayout: carryCameraOver,
    constrain: keepRingVisible,
    anchor: () =>
      selected === undefined ? undefined : { point: ringPointAtId(layout, selected), place: layout.centre },
    handlesDoubleClick: (event) => (event.target as Element).closest('[data-node]') !== null,
  })
  const { controls, following } = useCamera()
  const followed = following ? (stepFocus.nodes[0] as DhtId | undefined) : undefined
  // biome-ignore lint/correctness/useExhaustiveDependencies: run at every step, even if the user has moved the camera
  useLayoutEffect(() => {
    if (followed !== undefined) controls?.reveal(ringPointAtId(layout, followed), layout.centre)
  }, [controls, followed, layout, frame])
  useLayoutEffect(() => {
    if (typeof clicked === 'number') controls?.reveal(ringPointAtId(layout, clicked), layout.centre)
  }, [controls, clicked, layout])
}

type RingInStage = FigureLayoutWithViewportSize<RingLayout>

const withMiddle = ({ layout, size }: RingInStage) => ({ layout, middle: centerOfFigure(size) })

const carryCameraOver = (camera: Camera, before: RingInStage, after: RingInStage) =>
  adjustCameraToResizedRing(camera, withMiddle(before), withMiddle(after))
