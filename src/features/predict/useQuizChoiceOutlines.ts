import { useLayoutEffect, useState } from 'react'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { createArray } from '../../engine/text/collections.ts'
import type { PixelRect, Point } from '../../scene/graphics/geometry.ts'
import type { QuizChoice } from './question.ts'

/** The outline of a shape that represents a choice, in pixels relative to the figure. */
export interface QuizChoiceOutline {
  readonly label: string
  readonly shape: { readonly points: string } | (PixelRect & { readonly rx: number })
  /** The position for the choice's letter or check mark. */
  readonly badge: Point
}

const PATH_SAMPLES = 24

function measureOutline(element: Element, origin: DOMRect): Omit<QuizChoiceOutline, 'label'> | undefined {
  const { left, top, width, height } = element.getBoundingClientRect()
  if (width + height === 0) return undefined
  if (element instanceof SVGPathElement) {
    const [length, matrix] = [element.getTotalLength(), element.getScreenCTM() ?? undefined]
    const points = createArray(PATH_SAMPLES + 1, (i) => {
      const { x, y } = element.getPointAtLength((length * i) / PATH_SAMPLES).matrixTransform(matrix)
      return { x: x - origin.left, y: y - origin.top }
    })
    return {
      shape: { points: points.map(({ x, y }) => `${x},${y}`).join(' ') },
      badge: points[PATH_SAMPLES / 2] as Point,
    }
  }
  const [x, y] = [left - origin.left, top - origin.top]
  const isRound = Math.abs(width - height) < 2
  // A choice that is an HTML element is a row in a card. Rows have no gap between them, so their outlines are made
  // slightly shorter to avoid overlapping.
  const isRow = element instanceof HTMLElement
  const margin = isRow ? -1 : 4
  return {
    shape: { x: x - 4, y: y - margin, width: width + 8, height: height + 2 * margin, rx: isRound ? width : 8 },
    badge: isRow ? { x: x + width + height * 0.7, y: y + height / 2 } : { x: x + width, y },
  }
}

/**
 * Measures the shapes that represent the choices in any lab's figure, and measures them again when the figure changes.
 */
export function useQuizChoiceOutlines(
  figure: HTMLElement,
  choices: readonly QuizChoice[],
): readonly QuizChoiceOutline[] {
  const [outlines, setOutlines] = useState<readonly QuizChoiceOutline[]>([])
  useLayoutEffect(() => {
    let frame = 0
    const measure = () => {
      frame = 0
      const origin = figure.getBoundingClientRect()
      const found = choices.flatMap(({ label, figureSelector }) =>
        [...(figureSelector ? figure.querySelectorAll(figureSelector) : [])].flatMap((element) => {
          const outline = measureOutline(element, origin)
          return outline ? [{ label, ...outline }] : []
        }),
      )
      setOutlines((old) => (areEqualAsJson(old, found) ? old : found))
    }
    const scheduleMeasure = () => {
      frame ||= requestAnimationFrame(measure)
    }
    measure()
    const observer = new MutationObserver(scheduleMeasure)
    observer.observe(figure, { subtree: true, childList: true, attributes: true })
    const listening = new AbortController()
    for (const type of ['scroll', 'transitionend', 'animationend'])
      figure.addEventListener(type, scheduleMeasure, { capture: true, signal: listening.signal })
    return () => {
      observer.disconnect()
      listening.abort()
      cancelAnimationFrame(frame)
    }
  }, [figure, choices])
  return outlines
}
