import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import type axe from 'axe-core'
import { expect } from './fixtures.ts'

/** The minified build, which the browser receives and parses in half the time. */
const AXE_SCRIPT = new URL(import.meta.resolve('axe-core/axe.min.js'))

const STANDARDS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']

/** Only `expectLabelsInNames` uses this rule, because it takes the values that a figure's node displays for its label. */
const LABEL_RULE = 'label-content-name-mismatch'

/** The rules whose result depends on the theme. */
const COLOR_RULES = ['color-contrast', 'link-in-text-block']

/** Expects axe to find no violation on the current page, in both the light and the dark system theme. */
export async function expectNoViolations(page: Page, where: string) {
  await expectNone(page, `${where}, light`, 'light', { type: 'tag', values: STANDARDS }, [LABEL_RULE])
  await expectNone(page, `${where}, dark`, 'dark', { type: 'rule', values: COLOR_RULES })
}

/** Expects the name of each control to contain its visible label. */
export const expectLabelsInNames = (page: Page, where: string) =>
  expectNone(page, where, 'light', { type: 'rule', values: [LABEL_RULE] })

async function expectNone(
  page: Page,
  where: string,
  colorScheme: 'light' | 'dark',
  runOnly: axe.RunOnly,
  omitted: string[] = [],
) {
  // With reduced motion, colors are not measured during a fade.
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
  // The app switches its theme with a script. The manual uses CSS only, and has no such attribute.
  await expect(page.locator(`html:is([data-theme="${colorScheme}"], :not([data-theme]))`)).toBeAttached()
  // Inject axe only once per page load, because parsing it takes as long as checking a page.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(readFileSync(AXE_SCRIPT, 'utf8'))
  const found = await page.evaluate(
    async (selection) => {
      // Report only violations, because describing the passed checks would take most of the time. Do not preload style
      // sheets, which no enabled rule reads.
      const options = { ...selection, resultTypes: ['violations' as const], preload: { assets: ['media'] } }
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(options)
      return violations.flatMap(({ id, help, nodes }) =>
        nodes.map(({ target, failureSummary }) => `${id}: ${help}: ${target.join(' ')}\n${failureSummary}`),
      )
    },
    { runOnly, rules: Object.fromEntries(omitted.map((id) => [id, { enabled: false }])) },
  )
  expect(found, where).toEqual([])
}
