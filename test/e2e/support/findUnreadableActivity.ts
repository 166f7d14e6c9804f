import type { Page } from '@playwright/test'

/** Runs in the page. The minimum sizes apply to a screen that is 720 px high, and grow with the screen. */
function measureActivity(): string[] {
  return [...document.querySelectorAll('[data-activity] *')]
    .filter((element) => element.checkVisibility() && !element.closest('.visually-hidden'))
    .flatMap((element) => {
      const { fontSize, overflowY } = getComputedStyle(element)
      const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim())
      const size = (Number.parseFloat(fontSize) * element.currentCSSZoom * 720) / innerHeight
      if (hasText && size < (element.matches('[data-answer]') ? 28 : 18))
        return [`“${element.textContent}” has only ${size.toFixed(1)} px`]
      const scrolls = overflowY === 'auto' && element.scrollHeight > element.clientHeight + 1
      return scrolls ? [`“${element.textContent}” needs scrolling`] : []
    })
}

/** Finds the parts of a presented question, task or text that the back row cannot read. */
export async function findUnreadableActivity(page: Page, where: string): Promise<string[]> {
  return (await page.evaluate(measureActivity)).map((problem) => `${where}: ${problem}`)
}
