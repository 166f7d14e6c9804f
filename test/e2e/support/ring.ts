import { expect, type Page } from '@playwright/test'

export { asTable, pointersOf } from './ringTable.ts'

/**
 * Everything that one frame shows: narration, figure, cards, listing, inspector and properties. Where a property
 * turns is known when the whole run is recorded.
 */
export async function frameOf(page: Page): Promise<string> {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await expect(page.locator('[data-crowd][data-state=playing], [aria-busy=true]')).toHaveCount(0)
  return page.evaluate((selectors) => {
    // Attributes in alphabetical order: in which order they were set says nothing about what is shown. Nor do the
    // numbers that menus are given when they are made, nor what the pointer happens to rest on.
    const describe = (element: Element): string => {
      const attributes = [...element.attributes]
        .filter(({ name, value }) => !value.startsWith('radix-') && name !== 'data-meant')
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

/** What makes up a frame. */
const FRAME_PARTS = [
  '[data-testid="narration"]',
  'main [data-stage] svg',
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

export async function expectStep(page: Page, step: number) {
  await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
}

/** The number of the run's last step, once the whole run is recorded: until then it grows. */
export async function lastStep(page: Page): Promise<number> {
  const main = page.locator('main')
  await expect(main).toHaveAttribute('data-recording', 'false')
  return Number(await main.getAttribute('data-steps'))
}
