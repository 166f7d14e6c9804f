import { select } from 'd3-selection'
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity, zoomTransform } from 'd3-zoom'
import { type RefObject, useLayoutEffect, useRef } from 'react'
import { type Camera, DEFAULT_CAMERA, isPointInBounds, viewportBounds } from '../../../scene/graphics/camera.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { useCamera, type ZoomAndPanControls } from '../../../store/cameraStore.ts'
import type { ElementSize } from '../../hooks/useElementSize.ts'

/**
 * When the view pans to keep a point visible, the point must be at least this many pixels from the edge of the stage.
 */
const REVEAL_MARGIN = 48
/** A press that moves fewer pixels than this counts as a click. */
const MAX_CLICK_DISTANCE = 5

/** Describes a figure to `useStageCamera`. */
export interface StageCameraOptions<L> {
  /** Identifies the figure's content. The camera resets to the full view when this value changes. */
  readonly subject: unknown
  readonly size: ElementSize | undefined
  readonly layout: L | undefined
  /** The maximum zoom factor. 1 disables zooming. */
  readonly maxZoom: number
  /** Returns the camera that keeps the same content centered after the layout changes. */
  mapToLayout(camera: Camera, before: FigureLayoutWithViewportSize<L>, after: FigureLayoutWithViewportSize<L>): Camera
  /** Corrects a camera position so that some content stays in view. Needed if the drawing has large empty areas. */
  constrain?(camera: Camera, layout: L): Camera
  /**
   * Returns the point of the drawing that the zoom keys and buttons zoom in on. If `point` is visible, zooming in moves
   * it to the screen position `place`.
   */
  anchor(): { readonly point: Point; readonly place: Point } | undefined
  /** Whether the element under the pointer handles double clicks itself. */
  handlesDoubleClick(event: MouseEvent | TouchEvent): boolean
}

export interface FigureLayoutWithViewportSize<L> {
  readonly layout: L
  readonly size: ElementSize
}

/**
 * Lets the user zoom and pan a figure with the wheel, a pinch, a drag or a double click. It also registers controls
 * with `useCamera`, for the zoom keys and buttons. Camera changes are not animated.
 */
export function useStageCamera<L>(
  box: RefObject<HTMLDivElement | null>,
  { subject, size, layout, maxZoom, mapToLayout, constrain, anchor, handlesDoubleClick }: StageCameraOptions<L>,
): Camera {
  const camera = useCamera((store) => store.camera)
  const latestCallbacks = useRef({ anchor, isTaken: handlesDoubleClick })
  const shown = useRef<{ readonly subject: unknown; readonly sized: FigureLayoutWithViewportSize<L> }>(undefined)
  const movable = maxZoom > 1 && size !== undefined

  useLayoutEffect(() => {
    latestCallbacks.current = { anchor, isTaken: handlesDoubleClick }
  })
  useLayoutEffect(() => {
    const element = box.current
    if (element === null || size === undefined || layout === undefined || maxZoom <= 1) return
    const { attach, move } = useCamera.getState()
    const target = select(element)
    const behavior = createZoomBehavior(size, maxZoom, (event) => latestCallbacks.current.isTaken(event))
    if (constrain !== undefined) addCameraConstraint(behavior, (seen) => constrain(seen, layout))
    behavior.on('zoom', ({ transform: { k, x, y } }: ZoomEvent) => move({ k, x, y }))
    target.call(behavior)
    attach(
      createCameraControls(element, behavior, size, () => latestCallbacks.current.anchor()),
      maxZoom,
    )
    // After a layout change, keep the same part of the drawing visible. If the figure now shows different content
    // (`subject`), zoom out completely.
    const sized = { layout, size }
    const before = shown.current
    shown.current = { subject, sized }
    const isSame = before !== undefined && before.subject === subject
    const { k, x, y } = isSame ? mapToLayout(zoomTransform(element), before.sized, sized) : DEFAULT_CAMERA
    behavior.transform(target, zoomIdentity.translate(x, y).scale(Math.min(k, maxZoom)))
    // A translation by zero makes d3 apply its constraints, which keep the view inside the drawing.
    behavior.translateBy(target, 0, 0)
    return () => {
      target.on('.zoom', null)
    }
  }, [box, size, layout, maxZoom, subject, mapToLayout, constrain])
  useLayoutEffect(() => {
    if (!movable) return
    return () => useCamera.getState().attach(undefined, 1)
  }, [movable])
  return movable ? camera : DEFAULT_CAMERA
}

type ZoomEvent = D3ZoomEvent<HTMLDivElement, unknown>
type StageZoomBehavior = ZoomBehavior<HTMLDivElement, unknown>

function createZoomBehavior(
  { width, height }: ElementSize,
  maxZoom: number,
  handlesDoubleClick: (event: MouseEvent | TouchEvent) => boolean,
): StageZoomBehavior {
  const extent: [[number, number], [number, number]] = [
    [0, 0],
    [width, height],
  ]
  return zoom<HTMLDivElement, unknown>()
    .extent(extent)
    .translateExtent(extent)
    .scaleExtent([1, maxZoom])
    .clickDistance(MAX_CLICK_DISTANCE)
    .duration(0)
    .filter((event: MouseEvent | TouchEvent) => {
      // A double tap arrives as a `touchend` event.
      if (event.type === 'dblclick' || event.type === 'touchend') return !handlesDoubleClick(event)
      return event.type === 'wheel' || !('button' in event) || (event.button === 0 && !event.ctrlKey)
    })
}

/** Applies `keep` on top of d3's default constraint, which keeps the view inside the drawing. */
function addCameraConstraint(behavior: StageZoomBehavior, keep: (camera: Camera) => Camera): void {
  const constrain = behavior.constrain()
  behavior.constrain((transform, extent, whole) => {
    const { k, x, y } = keep(constrain(transform, extent, whole))
    return zoomIdentity.translate(x, y).scale(k)
  })
}

function createCameraControls(
  element: HTMLDivElement,
  behavior: StageZoomBehavior,
  size: ElementSize,
  anchor: StageCameraOptions<unknown>['anchor'],
): ZoomAndPanControls {
  const target = select(element)
  const isVisible = ({ x, y }: Point, margin: number) => {
    const [left, top] = zoomTransform(element).apply([x, y])
    return isPointInBounds(viewportBounds(size, -margin), { x: left, y: top })
  }
  const panTo = ({ x, y }: Point, screenPoint: Point) =>
    behavior.translateTo(target, x, y, [screenPoint.x, screenPoint.y])
  return {
    zoomBy(factor) {
      const to = anchor()
      const shouldMoveAnchor = factor > 1 && to !== undefined && isVisible(to.point, 0)
      behavior.scaleBy(target, factor)
      if (shouldMoveAnchor) panTo(to.point, to.place)
    },
    resetZoom: () => behavior.transform(target, zoomIdentity),
    reveal(point, screenPoint) {
      if (!isVisible(point, REVEAL_MARGIN)) panTo(point, screenPoint)
    },
  }
}
