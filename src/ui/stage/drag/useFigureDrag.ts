import { use, useEffect, useEffectEvent } from 'react'
import { toFigurePoint } from '../../../scene/graphics/figureSpace.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import { cancelDrag, type DragGesture, type DraggableItem, startDrag, useDragStore } from '../../../store/dragStore.ts'
import { getPointerPosition } from '../../dom/pointerPosition.ts'
import type { HtmlElementRef } from '../../hooks/useElementSize.ts'
import { FigureSpaceContext } from '../../marks/FigureHtmlBox.tsx'

/** The distance in figure units that the pointer must move before a press becomes a drag. */
const DRAG_THRESHOLD = 8

interface Press {
  readonly thing: DraggableItem
  readonly from: Point
  isDrag: boolean
}

/**
 * Handles dragging the items of a figure with mouse, pen or touch. It ignores a press that does not move (a click) and
 * a press on the background (which pans the figure). It marks the draggable item under the pointer with `data-draggable`.
 *
 * It adds DOM listeners directly. React's listeners would run after the figure had already started to pan, and they
 * cannot stop a touch from scrolling the page.
 */
export function useFigureDrag(
  box: HtmlElementRef,
  findItem: (event: PointerEvent) => DraggableItem | undefined,
  onDrop: (item: DraggableItem, pull: DragGesture) => void,
): void {
  const find = useEffectEvent(findItem)
  const drop = useEffectEvent(onDrop)
  const space = use(FigureSpaceContext)
  const toFigure = useEffectEvent((point: Point) => toFigurePoint(space, point))
  useEffect(() => {
    const figure = box.current
    if (figure === null) return
    let press: Press | undefined
    let wasDrag = false
    const controller = new AbortController()
    const options = { capture: true, passive: false, signal: controller.signal }
    const on = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) =>
      figure.addEventListener(type, listener, options)
    const pointOf = ({ clientX, clientY }: PointerEvent) =>
      toFigure(getPointerPosition({ currentTarget: figure, clientX, clientY }))
    const cancel = () => {
      press = undefined
      cancelDrag()
    }
    let hovered: Element | undefined
    const markDraggable = (shape: Element | undefined) => {
      if (shape === hovered) return
      hovered?.removeAttribute('data-draggable')
      shape?.setAttribute('data-draggable', '')
      hovered = shape
    }
    on('pointermove', (event) => {
      if (event.buttons !== 0) return
      // A node on a canvas has no shape of its own.
      const shape = (event.target as Element).closest('[data-message], [data-grip], [data-node]') ?? figure
      if (shape !== hovered || shape === figure) markDraggable(find(event) && shape)
    })
    figure.addEventListener('pointerleave', () => markDraggable(undefined), { signal: controller.signal })
    const move = (event: PointerEvent) => {
      if (event.buttons === 0 && !press?.isDrag) press = undefined
      if (press === undefined || !event.isPrimary) return
      const pull = { from: press.from, to: pointOf(event) }
      if (press.isDrag) {
        if (useDragStore.getState().item !== undefined) useDragStore.setState({ gesture: pull })
      } else if (distance(pull.from, pull.to) >= DRAG_THRESHOLD) {
        press.isDrag = true
        wasDrag = true
        figure.setPointerCapture(event.pointerId)
        startDrag(press.thing, pull)
      }
    }
    const release = (event: PointerEvent) => {
      if (press?.isDrag && useDragStore.getState().item !== undefined)
        drop(press.thing, { from: press.from, to: pointOf(event) })
      press = undefined
    }
    on('pointerdown', (event) => {
      // A second finger starts a pinch, so cancel any drag in progress.
      cancel()
      wasDrag = false
      const item = event.isPrimary && event.button === 0 && !event.ctrlKey ? find(event) : undefined
      press = item && { thing: item, from: pointOf(event), isDrag: false }
    })
    // Listen on the window, because a fast drag may already be outside the figure at its first move event.
    window.addEventListener('pointermove', move, options)
    window.addEventListener('pointerup', release, options)
    on('pointercancel', cancel)
    for (const type of ['mousedown', 'touchstart'] as const) on(type, (event) => press && event.stopPropagation())
    for (const type of ['touchmove', 'selectstart', 'dragstart'] as const)
      on(type, (event) => press && event.cancelable && event.preventDefault())
    on('click', (event) => {
      if (wasDrag) event.stopPropagation()
      wasDrag = false
    })
    return () => {
      controller.abort()
      markDraggable(undefined)
      cancelDrag()
    }
  }, [box])
}
