import { expect, type Page } from '@playwright/test'
import { waitForPaint } from './fixtures.ts'

export { pointersOf, setTableView } from './ringTable.ts'

/**
 * Serializes everything that the current frame shows: narration, figure, cards, listing, inspector and invariants. It
 * first waits for the whole run to be recorded, because only then is it known where each invariant changes.
 */
export async function frameOf(page: Page): Promise<string> {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await expect(page.locator('[data-crowd][data-state=playing], [aria-busy=true]')).toHaveCount(0)
  await waitForPaint(page)
  return page.evaluate((selectors) => {
    // Sort the attributes, because their order does not affect what is shown. Also ignore generated menu IDs and hover
    // state.
    const describe = (element: Element): string => {
      const attributes = [...element.attributes]
        .filter(({ name, value }) => !value.startsWith('radix-') && !['data-meant', 'data-draggable'].includes(name))
        .map(({ name, value }) => `${name}=${value}`)
        .sort()
      const inside = [...element.childNodes].map((child) =>
        child instanceof Element ? describe(child) : (child.textContent ?? ''),
      )
      return `<${[element.tagName, ...attributes].join(' ')}>${inside.join('')}</>`
    }
    return selectors.map((selector) => [...document.querySelectorAll(selector)].map(describe).join('\n')).join('\n\n')
  }, FRAME_PARTS)
}

/** Selectors of the elements that make up a frame. */
const FRAME_PARTS = [
  '[data-testid="narration"]',
  'main [data-stage] svg:not([data-selection-actions] *)',
  '[data-card]',
  'section:has(> [data-procedure])',
  '[data-inspected]',
  '[data-property]',
]

/** Presses a key and waits until the page is at `step`. */
export async function pressTo(page: Page, key: string, step: number) {
  await page.keyboard.press(key)
  await expectStep(page, step)
}

/** Also waits for the paint, because a step can resize the figure, as when the outcome panel opens or closes. */
export async function expectStep(page: Page, step: number) {
  await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
  await waitForPaint(page)
}

/**
 * Returns the number of the run's last step. It first waits for the whole run to be recorded, because the number grows
 * until then.
 */
export async function lastStep(page: Page): Promise<number> {
  const main = page.locator('main')
  await expect(main).toHaveAttribute('data-recording', 'false')
  return Number(await main.getAttribute('data-steps'))
}
