import { select } from 'd3-selection'
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity, zoomTransform } from 'd3-zoom'
import { type RefObject, useLayoutEffect, useRef } from 'react'
import { boundsContain, type Camera, DEFAULT_CAMERA, viewportBounds } from '../scene/camera.ts'
import type { Point } from '../scene/geometry.ts'
import { type CameraControls, useCamera } from '../store/camera.ts'
import type { Size } from './useSize.ts'

/** The minimum distance between a revealed point and the edge of the stage, in pixels. */
const IN_SIGHT = 48
/** A press that moves fewer pixels than this counts as a click. */
const CLICK = 5

/** Describes a figure to `useStageCamera`. */
export interface StageCamera<L> {
  /** Identifies the figure's content. The camera resets to the full view when this value changes. */
  readonly subject: unknown
  readonly size: Size | undefined
  readonly layout: L | undefined
  /** The maximum zoom factor. 1 disables zooming. */
  readonly maxZoom: number
  /** Returns the camera that keeps the same content centered after the layout changes. */
  mapToLayout(camera: Camera, before: Sized<L>, after: Sized<L>): Camera
  /** Keeps the camera on the content. Needed if the content does not fill the whole drawing. */
  constrain?(camera: Camera, layout: L): Camera
  /**
   * Returns the point of the drawing that keys and buttons zoom toward while it is visible, and the screen position to
   * move it to.
   */
  anchor(): { readonly point: Point; readonly place: Point } | undefined
  /** Whether the element under the pointer handles double clicks itself. */
  handlesDoubleClick(event: MouseEvent | TouchEvent): boolean
}

export interface Sized<L> {
  readonly layout: L
  readonly size: Size
}

/**
 * Adds zoom and pan to a figure: wheel, pinch, drag, double click, and the controls that `useCamera` offers to keys and
 * buttons. Camera changes are not animated.
 */
export function useStageCamera<L>(
  box: RefObject<HTMLDivElement | null>,
  { subject, size, layout, maxZoom, mapToLayout, constrain, anchor, handlesDoubleClick }: StageCamera<L>,
): Camera {
  const camera = useCamera((store) => store.camera)
  const asked = useRef({ anchor, isTaken: handlesDoubleClick })
  const shown = useRef<{ readonly subject: unknown; readonly sized: Sized<L> }>(undefined)
  const movable = maxZoom > 1 && size !== undefined

  useLayoutEffect(() => {
    asked.current = { anchor, isTaken: handlesDoubleClick }
  })
  useLayoutEffect(() => {
    const element = box.current
    if (element === null || size === undefined || layout === undefined || maxZoom <= 1) return
    const { attach, move } = useCamera.getState()
    const target = select(element)
    const behaviour = behaviourFor(size, maxZoom, (event) => asked.current.isTaken(event))
    if (constrain !== undefined) keepInSight(behaviour, (seen) => constrain(seen, layout))
    behaviour.on('zoom', ({ transform: { k, x, y } }: Zoomed) => move({ k, x, y }))
    target.call(behaviour)
    attach(
      controlsOf(element, behaviour, size, () => asked.current.anchor()),
      maxZoom,
    )
    // Keep the same part of the drawing visible after a layout change. Show a new subject in full.
    const sized = { layout, size }
    const before = shown.current
    shown.current = { subject, sized }
    const isSame = before !== undefined && before.subject === subject
    const { k, x, y } = isSame ? mapToLayout(zoomTransform(element), before.sized, sized) : DEFAULT_CAMERA
    behaviour.transform(target, zoomIdentity.translate(x, y).scale(Math.min(k, maxZoom)))
    // A translation by zero makes d3 apply its constraints, which keep the view inside the drawing.
    behaviour.translateBy(target, 0, 0)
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

type Zoomed = D3ZoomEvent<HTMLDivElement, unknown>
type Behaviour = ZoomBehavior<HTMLDivElement, unknown>

function behaviourFor(
  { width, height }: Size,
  closest: number,
  isTaken: (event: MouseEvent | TouchEvent) => boolean,
): Behaviour {
  const whole: [[number, number], [number, number]] = [
    [0, 0],
    [width, height],
  ]
  return zoom<HTMLDivElement, unknown>()
    .extent(whole)
    .translateExtent(whole)
    .scaleExtent([1, closest])
    .clickDistance(CLICK)
    .duration(0)
    .filter((event: MouseEvent | TouchEvent) => {
      // A double tap arrives as a `touchend` event.
      if (event.type === 'dblclick' || event.type === 'touchend') return !isTaken(event)
      return event.type === 'wheel' || !('button' in event) || (event.button === 0 && !event.ctrlKey)
    })
}

/** Applies `keep` on top of d3's default constraint, which keeps the view inside the drawing. */
function keepInSight(behaviour: Behaviour, keep: (camera: Camera) => Camera): void {
  const constrain = behaviour.constrain()
  behaviour.constrain((transform, extent, whole) => {
    const { k, x, y } = keep(constrain(transform, extent, whole))
    return zoomIdentity.translate(x, y).scale(k)
  })
}

function controlsOf(
  element: HTMLDivElement,
  behaviour: Behaviour,
  size: Size,
  anchor: () => { readonly point: Point; readonly place: Point } | undefined,
): CameraControls {
  const target = select(element)
  const isInSight = ({ x, y }: Point, margin: number) => {
    const [left, top] = zoomTransform(element).apply([x, y])
    return boundsContain(viewportBounds(size, -margin), { x: left, y: top })
  }
  const bring = ({ x, y }: Point, place: Point) => behaviour.translateTo(target, x, y, [place.x, place.y])
  return {
    zoomBy(factor) {
      const to = anchor()
      const isLooked = factor > 1 && to !== undefined && isInSight(to.point, 0)
      behaviour.scaleBy(target, factor)
      if (isLooked) bring(to.point, to.place)
    },
    resetZoom: () => behaviour.transform(target, zoomIdentity),
    reveal(point, place) {
      if (!isInSight(point, IN_SIGHT)) bring(point, place)
    },
  }
}
