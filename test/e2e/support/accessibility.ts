import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import type axe from 'axe-core'
import { expect } from './fixtures.ts'

/** The minified build, which the browser receives and parses in half the time. */
const AXE_SCRIPT = new URL(import.meta.resolve('axe-core/axe.min.js'))

const STANDARDS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/** The rules whose answer another theme can change. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block']

/**
 * Expects that axe finds nothing on the page as it stands, in both themes, which follow the system's. Colours should be
 * at rest, so the page needs reduced motion.
 */
export async function expectNoViolations(page: Page, where: string) {
  await expectNone(page, `${where}, light`, 'light', { type: 'tag', values: STANDARDS })
  await expectNone(page, `${where}, dark`, 'dark', { type: 'rule', values: COLOUR_RULES })
}

async function expectNone(page: Page, where: string, colorScheme: 'light' | 'dark', runOnly: axe.RunOnly) {
  await page.emulateMedia({ colorScheme })
  // The app switches its theme with a script. The manual uses CSS only, and has no such attribute.
  await expect(page.locator(`html:is([data-theme="${colorScheme}"], :not([data-theme]))`)).toBeAttached()
  // Once a load: to read axe takes the browser as long as to check a page.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(readFileSync(AXE_SCRIPT, 'utf8'))
  const found = await page.evaluate(async (rules) => {
    // Describing what is right would take most of the time.
    // No enabled rule reads the style sheets that axe would otherwise copy before every run.
    const options = { runOnly: rules, resultTypes: ['violations' as const], preload: { assets: ['media'] } }
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(options)
    return violations.flatMap(({ id, help, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id}: ${help}: ${target.join(' ')}\n${failureSummary}`),
    )
  }, runOnly)
  expect(found, where).toEqual([])
}
