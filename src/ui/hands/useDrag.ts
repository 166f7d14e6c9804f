import { type RefObject, useEffect, useEffectEvent } from 'react'
import { distance, type Point } from '../../scene/geometry.ts'
import { cancelDrag, type DragGesture, type DraggableItem, startDrag, useDragStore } from '../../store/hand.ts'
import { pointIn } from '../pointIn.ts'

/** The distance in pixels that the pointer must move before a press becomes a drag. */
const SLACK = 8

interface Press {
  readonly thing: DraggableItem
  readonly from: Point
  isDrag: boolean
}

/**
 * Handles dragging the items of a figure with mouse, pen or touch. A press that does not move is left to clicks and
 * menus, and a press on the background is left to the camera.
 *
 * Uses native listeners, because React's listeners run after the camera's and cannot prevent scrolling.
 */
export function useDrag(
  box: RefObject<HTMLElement | null>,
  thingAt: (event: PointerEvent) => DraggableItem | undefined,
  onLetGo: (thing: DraggableItem, pull: DragGesture) => void,
): void {
  const find = useEffectEvent(thingAt)
  const letGo = useEffectEvent(onLetGo)
  useEffect(() => {
    const figure = box.current
    if (figure === null) return
    let press: Press | undefined
    let wasDrag = false
    const listening = new AbortController()
    const options = { capture: true, passive: false, signal: listening.signal }
    const on = <K extends keyof HTMLElementEventMap>(type: K, hear: (event: HTMLElementEventMap[K]) => void) =>
      figure.addEventListener(type, hear, options)
    const pointOf = ({ clientX, clientY }: PointerEvent) => pointIn({ currentTarget: figure, clientX, clientY })
    const cancel = () => {
      press = undefined
      cancelDrag()
    }
    const move = (event: PointerEvent) => {
      if (event.buttons === 0 && !press?.isDrag) press = undefined
      if (press === undefined || !event.isPrimary) return
      const pull = { from: press.from, to: pointOf(event) }
      if (press.isDrag) {
        if (useDragStore.getState().item !== undefined) useDragStore.setState({ gesture: pull })
      } else if (distance(pull.from, pull.to) >= SLACK) {
        press.isDrag = true
        wasDrag = true
        figure.setPointerCapture(event.pointerId)
        startDrag(press.thing, pull)
      }
    }
    const release = (event: PointerEvent) => {
      if (press?.isDrag && useDragStore.getState().item !== undefined)
        letGo(press.thing, { from: press.from, to: pointOf(event) })
      press = undefined
    }
    on('pointerdown', (event) => {
      // A second finger starts a pinch, so cancel any drag in progress.
      cancel()
      wasDrag = false
      const thing = event.isPrimary && event.button === 0 && !event.ctrlKey ? find(event) : undefined
      press = thing && { thing, from: pointOf(event), isDrag: false }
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
      listening.abort()
      cancelDrag()
    }
  }, [box])
}
