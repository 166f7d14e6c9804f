import { useCallback } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import type { OutcomeRow } from '../../narration/causes/outcomeTable.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import { getElementRectInViewport } from '../../ui/dom/cssZoom.ts'
import { createTextAvoider, findNodeShape, useFigureMeasurement } from '../../ui/stage/overlays/measureFigure.ts'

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
export function useEvidenceMarks(rows: readonly OutcomeRow[]) {
  const measure = useCallback(
    (drawn: Element) => {
      // A fact whose note points to its evidence needs no second number in the figure.
      const hasLeader = rows.map(({ label }) => drawn.querySelector(`[data-leader="${CSS.escape(label)}"]`) !== null)
      const marks = locateMarks(
        drawn,
        rows.map(({ evidence = [] }, i) => (hasLeader[i] ? [] : evidence.slice(0, MAX_MARKS_PER_FACT))),
      )
      // A number without a mark would make the reader search the figure in vain.
      const numbered = [...rows.keys()].filter((i) => hasLeader[i] || marks.some(({ facts }) => facts.includes(i)))
      return { marks, numbered }
    },
    [rows],
  )
  return useFigureMeasurement('main [data-figure]', measure)
}

function locateMarks(figure: Element, evidence: readonly (readonly Address[])[]): NodeMarks[] {
  // The facts are about the end of the run, and a schedule's rows are too close together for a mark.
  if (figure.querySelector('[data-moment="earlier"], [data-diagram="schedule"]')) return []
  const origin = getElementRectInViewport(figure)
  const avoidText = createTextAvoider(figure, '[data-crash-mark], [marker-end], [data-arrow-line]')
  return distinctItems(evidence.flat()).flatMap((address) => {
    const shape = findNodeShape(figure, address)
    if (shape === undefined) return []
    const box = getElementRectInViewport(shape)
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
    const { x, y } = avoidText(corners) ?? box
    return { left: Math.round(x - origin.left), top: Math.round(y - origin.top), facts }
  })
}
