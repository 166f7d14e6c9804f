import { least, sum } from 'd3-array'
import { type RefObject, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import type { Address } from '../../../engine/kernel/role.ts'
import { overlapArea, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../dom/cssZoom.ts'

/** Measures a drawn figure, and again whenever it changes. The result of `measure` must be plain data. */
export function useFigureMeasurement<Result>(
  selectorOrRef: string | RefObject<Element | null>,
  measure: (figure: Element) => Result,
): (Result & { figure: Element }) | undefined {
  const [result, setResult] = useState<Result & { figure: Element }>()
  useEffect(() => {
    const figure = typeof selectorOrRef === 'string' ? document.querySelector(selectorOrRef) : selectorOrRef.current
    if (figure === null) return
    let previous = ''
    let frame = 0
    const measureNow = () => {
      frame = 0
      const next = measure(figure)
      // Drawing the result may change the figure, which calls this function again.
      if (JSON.stringify(next) !== previous) flushSync(() => setResult({ ...next, figure }))
      previous = JSON.stringify(next)
    }
    // Each measurement lays out the page, and a new step changes the figure several times before its frame.
    const update = () => {
      frame ||= requestAnimationFrame(measureNow)
    }
    const observer = new MutationObserver((changes) => {
      // Messages move in every frame of an animation, but the nodes stay.
      if (changes.some(({ target }) => !(target as Element).closest('[data-moving]'))) update()
    })
    observer.observe(figure, { subtree: true, childList: true, attributes: true })
    figure.addEventListener('transitionend', update)
    update()
    return () => {
      observer.disconnect()
      cancelAnimationFrame(frame)
      figure.removeEventListener('transitionend', update)
    }
  }, [selectorOrRef, measure])
  return result
}

/** Returns the main shape of a node, or undefined if the node is not drawn. */
export function findNodeShape(figure: Element, address: Address): Element | undefined {
  const node = figure.querySelector(`[data-node="${CSS.escape(String(address))}"]`)
  if (node === null) return undefined
  const shape = findMainShape(node)
  return shape.getBoundingClientRect().width > 0 ? shape : undefined
}

/** Returns a node's largest visible shape, because the node's group may also hold marks that lie far from it. */
export function findMainShape(node: Element): Element {
  const shapes = [...node.querySelectorAll(':scope > :is(circle, rect)')].filter(isPainted)
  return least(shapes, (one) => -one.getBoundingClientRect().width) ?? node
}

function isPainted(shape: Element): boolean {
  const { fill, stroke } = getComputedStyle(shape)
  return [fill, stroke].some((paint) => paint !== 'none' && paint !== 'rgba(0, 0, 0, 0)')
}

/** The box of a longer arrow is mostly empty. In pixels. */
const MAX_AVOIDED_MARK_SIZE = 70

/**
 * Returns a function that picks the first rectangle, in viewport coordinates, that covers the least text. Small
 * elements that match `markSelector` count as text.
 */
export function createTextAvoider(
  figure: Element,
  markSelector?: string,
): (candidates: readonly PixelRect[]) => PixelRect | undefined {
  const measure = (selector: string) =>
    [...figure.querySelectorAll(selector)].map((one) => getElementRectInViewport(one))
  const marks = markSelector ? measure(markSelector) : []
  const texts = [
    ...measure('text'),
    ...marks.filter(({ width, height }) => Math.max(width, height) < MAX_AVOIDED_MARK_SIZE),
  ]
  return (candidates) => least(candidates, (candidate) => sum(texts, (text) => overlapArea(candidate, text)))
}
