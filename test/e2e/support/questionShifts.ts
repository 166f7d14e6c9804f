import type { Page } from '@playwright/test'
import type { LectureStop } from '../../../src/engine/lecture/lecture.ts'

/**
 * Returns the figure's box in whole pixels. A lab's page may add controls below its figure, so its height is left out.
 * Chord can also move its ring inside the box, to make space for a finger table.
 */
export const measureFigure = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const figure = document.querySelector('main :is([data-figure], [data-page-figure])')
    if (figure === null) return 'no figure'
    const { x, y, width, height } = figure.getBoundingClientRect()
    const node = document.querySelector('main[data-lab="chord"] svg [data-node] circle')?.getBoundingClientRect()
    const center = node ? [node.x + node.width / 2, node.y + node.height / 2] : []
    return [x, y, width, ...(figure.matches('[data-figure]') ? [height] : []), ...center].map(Math.round).join(' ')
  })

/** Returns a check to call on each screen in order. It reports if a question or an answer has moved the figure. */
export function createQuestionShiftFinder(page: Page) {
  let previous = ''
  return async (stop: LectureStop | undefined, index: number): Promise<string[]> => {
    if (!stop?.beats.some(({ kind }) => kind === 'question')) return []
    const [before, now] = [previous, await measureFigure(page)]
    previous = now
    const { kind } = stop.beats[index]
    const hasShifted = index > 0 && (kind === 'question' || kind === 'answer') && now !== before
    return hasShifted ? [`${stop.id}, screen ${index + 1}: the ${kind} moves the figure from ${before} to ${now}`] : []
  }
}
