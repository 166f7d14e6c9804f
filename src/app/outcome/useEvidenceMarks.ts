import { least, sum } from 'd3-array'
import { useEffect, useState } from 'react'
import { distinctItems } from '../../engine/text/collections.ts'
import type { RunMeasure } from '../../narration/story/labStory.ts'
import { clamp, overlapArea } from '../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../ui/dom/cssZoom.ts'

/** More marks than this for one fact would cover the figure. */
const MAX_MARKS_PER_FACT = 4
/** In pixels. The marks of a node reach this far into the corner of its shape at which they cover the least text. */
const MARK_INSET = 7
const MARK_SIZE = 23
/** The marks of a wider card stay above or below it, because beside it they could seem to belong to its neighbor. */
const MIN_CARD_WIDTH = 200

interface NodeMarks {
  readonly left: number
  readonly top: number
  /** The indices of the facts that the node shows. */
  readonly facts: readonly number[]
}

/** Finds a place for each fact's number beside its nodes. It measures the drawn nodes, so it suits every lab. */
export function useEvidenceMarks(rows: readonly RunMeasure[]) {
  const [shown, setShown] = useState<{ figure: Element; marks: readonly NodeMarks[] }>()
  useEffect(() => {
    const figure = document.querySelector('main [data-figure]')
    if (figure === null) return
    let previous = ''
    const measure = () => {
      const marks = locateMarks(figure, rows)
      // Drawing the marks changes the figure, which calls this function again.
      if (JSON.stringify(marks) !== previous) setShown({ figure, marks })
      previous = JSON.stringify(marks)
    }
    const observer = new MutationObserver(measure)
    observer.observe(figure, { subtree: true, childList: true, attributes: true })
    figure.addEventListener('transitionend', measure)
    measure()
    return () => {
      observer.disconnect()
      figure.removeEventListener('transitionend', measure)
    }
  }, [rows])
  return shown
}

function locateMarks(figure: Element, rows: readonly RunMeasure[]): NodeMarks[] {
  // The facts are about the end of the run.
  if (figure.querySelector('[data-moment="earlier"]')) return []
  const origin = getElementRectInViewport(figure)
  const evidence = rows.map(({ evidence = [] }) => evidence.slice(0, MAX_MARKS_PER_FACT).map(String))
  const texts = [...figure.querySelectorAll('text')].map((text) => getElementRectInViewport(text))
  return distinctItems(evidence.flat()).flatMap((address) => {
    const node = figure.querySelector(`[data-node="${CSS.escape(address)}"]`)
    if (node === null) return []
    // A node's group may also hold marks that lie far from it, so measure its largest visible shape.
    const shapes = [...node.querySelectorAll(':scope > :is(circle, rect)')]
      .filter(isPainted)
      .map((shape) => getElementRectInViewport(shape))
    const box = shapes.sort((a, b) => b.width - a.width)[0] ?? getElementRectInViewport(node)
    const facts = evidence.flatMap((nodes, i) => (nodes.includes(address) ? i : []))
    const [width, height] = [facts.length * MARK_SIZE, MARK_SIZE]
    const inset = box.width > MIN_CARD_WIDTH && facts.length > 1 ? width : MARK_INSET
    const corners = [box.top + MARK_INSET - height, box.bottom - MARK_INSET].flatMap((y) =>
      [box.left + inset - width, box.right - inset].map((x) => ({
        x: clamp(x, origin.left, origin.right - width),
        y,
        width,
        height,
      })),
    )
    const { x, y } = least(corners, (corner) => sum(texts, (text) => overlapArea(corner, text))) ?? box
    return box.width > 0 ? { left: Math.round(x - origin.left), top: Math.round(y - origin.top), facts } : []
  })
}

function isPainted(shape: Element): boolean {
  const { fill, stroke } = getComputedStyle(shape)
  return [fill, stroke].some((paint) => paint !== 'none' && paint !== 'rgba(0, 0, 0, 0)')
}
