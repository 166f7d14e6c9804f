import type { Page } from '@playwright/test'
import { study } from '../locators/study.ts'

/** Runs in the page, so it contains everything that it uses. */
async function scrollThroughScreen(scrollLabel: string): Promise<string[]> {
  const TOLERANCE_PX = 3
  const MAX_CLICKS = 12
  const shown = (selector: string) =>
    [...document.querySelectorAll(selector)].filter(
      (item) => item.checkVisibility({ visibilityProperty: true }) && !item.closest('.visually-hidden'),
    )
  const ancestorsOf = (item: Element | null): Element[] => (item ? [item, ...ancestorsOf(item.parentElement)] : [])
  const isEdgeInView = (item: Element, edge: 'top' | 'bottom') => {
    const box = item.getBoundingClientRect()
    const [x, y] = [box.left + 2 * TOLERANCE_PX, box[edge] + (edge === 'top' ? TOLERANCE_PX : -TOLERANCE_PX)]
    const isClipped = ancestorsOf(item).some((parent) => {
      const { top, bottom, left, right } = parent.getBoundingClientRect()
      return getComputedStyle(parent).overflowY !== 'visible' && (y < top || y > bottom || x < left || x > right)
    })
    const bar = ancestorsOf(document.elementFromPoint(x, y)).find((hit) => getComputedStyle(hit).position === 'sticky')
    return !isClipped && (bar === undefined || bar.contains(item) || y < bar.getBoundingClientRect().top)
  }
  const nextFrame = () =>
    new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 500 })))
  const findScrollButton = () => shown('[data-study-screen] button').find((item) => item.textContent === scrollLabel)

  const problems = shown('[data-activity=question] ol > li, [data-gauge-value]')
    .filter((item) => !isEdgeInView(item, 'bottom'))
    .map((item) => `“${item.textContent}” needs scrolling`)
  const [sentence] = shown('main [data-testid=narration]')
  const [figure] = shown('main :is([data-figure], [data-page-figure])')
  if (sentence && figure && sentence.getBoundingClientRect().top > figure.getBoundingClientRect().top)
    problems.push('the sentence is below the figure')

  let hidden = shown('[data-activity] ol > li, [data-met], [data-goal], tr, dl > div, [data-gauge]')
    .flatMap((item) => (['top', 'bottom'] as const).map((edge) => ({ item, edge })))
    .filter(({ item, edge }) => !isEdgeInView(item, edge))
  for (let clicks = 0; hidden.length > 0 && clicks < MAX_CLICKS; clicks++) {
    await nextFrame()
    findScrollButton()?.dispatchEvent(new MouseEvent('click', { bubbles: true }))
    hidden = hidden.filter(({ item, edge }) => item.isConnected && !isEdgeInView(item, edge))
  }
  for (const area of ancestorsOf(sentence ?? null)) area.scrollTo(0, 0)
  return [...problems, ...new Set(hidden.map(({ item }) => `no visible control leads to “${item.textContent}”`))]
}

/**
 * Checks a chapter's screen on a phone. The choices of an open question and the values of the gauges must be in view at
 * once. Every other choice, goal, table row and gauge must come into view by clicks on the footer's scroll button.
 */
export async function findHiddenContent(page: Page, where: string): Promise<string[]> {
  return (await page.evaluate(scrollThroughScreen, study.scrollDownLabel)).map((problem) => `${where}: ${problem}`)
}
