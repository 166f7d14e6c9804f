import { useLayoutEffect, useState } from 'react'
import type { Point } from '../../scene/geometry.ts'
import type { QuizChoice } from '../../scene/predict/question.ts'

/** The outline of a shape that represents a choice, in pixels relative to the figure. */
export interface Outline {
  readonly label: string
  readonly shape:
    | { readonly points: string }
    | (Point & { readonly width: number; readonly height: number; readonly rx: number })
  /** The position for the choice's letter or check mark. */
  readonly badge: Point
}

const SAMPLES = 24

function outlineOf(mark: Element, origin: DOMRect): Omit<Outline, 'label'> | undefined {
  const { left, top, width, height } = mark.getBoundingClientRect()
  if (width + height === 0) return undefined
  if (mark instanceof SVGPathElement) {
    const [length, matrix] = [mark.getTotalLength(), mark.getScreenCTM() ?? undefined]
    const points = Array.from({ length: SAMPLES + 1 }, (_, i) => {
      const { x, y } = mark.getPointAtLength((length * i) / SAMPLES).matrixTransform(matrix)
      return { x: x - origin.left, y: y - origin.top }
    })
    return {
      shape: { points: points.map(({ x, y }) => `${x},${y}`).join(' ') },
      badge: points[SAMPLES / 2] as Point,
    }
  }
  const [x, y] = [left - origin.left, top - origin.top]
  const isRound = Math.abs(width - height) < 2
  // HTML elements are rows of a card, which have no gap between them, so their outlines are inset vertically.
  const isRow = mark instanceof HTMLElement
  const margin = isRow ? -1 : 4
  return {
    shape: {
      x: x - 4,
      y: y - margin,
      width: width + 8,
      height: height + 2 * margin,
      rx: isRound ? width : 8,
    },
    badge: isRow ? { x: x + width + height * 0.7, y: y + height / 2 } : { x: x + width, y },
  }
}

/**
 * Measures the shapes that represent the choices in any lab's figure, and measures them again when the figure changes.
 */
export function useOutlines(figure: HTMLElement, choices: readonly QuizChoice[]): readonly Outline[] {
  const [outlines, setOutlines] = useState<readonly Outline[]>([])
  useLayoutEffect(() => {
    let frame = 0
    const measure = () => {
      frame = 0
      const origin = figure.getBoundingClientRect()
      const found = choices.flatMap(({ label, figureSelector }) =>
        [...(figureSelector ? figure.querySelectorAll(figureSelector) : [])].flatMap((mark) => {
          const outline = outlineOf(mark, origin)
          return outline ? [{ label, ...outline }] : []
        }),
      )
      setOutlines((old) => (JSON.stringify(old) === JSON.stringify(found) ? old : found))
    }
    const soon = () => {
      frame ||= requestAnimationFrame(measure)
    }
    measure()
    const observer = new MutationObserver(soon)
    observer.observe(figure, { subtree: true, childList: true, attributes: true })
    const listening = new AbortController()
    for (const type of ['scroll', 'transitionend', 'animationend'])
      figure.addEventListener(type, soon, { capture: true, signal: listening.signal })
    return () => {
      observer.disconnect()
      listening.abort()
      cancelAnimationFrame(frame)
    }
  }, [figure, choices])
  return outlines
}
