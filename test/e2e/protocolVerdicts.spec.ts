import type { Page } from '@playwright/test'
import { protocolEditor as editor } from './locators/protocolEditor.ts'
import { expect, open, test } from './support/fixtures.ts'
import { lastStep } from './support/stepping.ts'

/** Node A sends `setup` and `use` to node B. `onMessage` is in line 4, and the invariant in line 5. */
const protocol = (onMessage: string, invariant: string) => `export default {
  nodes: ['A', 'B'], init: () => ({ table: null, uses: 0 }),
  onStart(state, ctx) { if (ctx.self === 'A') for (const type of ['setup', 'use']) ctx.send('B', { type }) },
  onMessage(state, { type }, from, ctx) { ${onMessage} },
  invariants: { Small: ${invariant} },
}`
const AT_MOST_TWO_USES = '([, b]) => b.uses <= 2'

async function enter(page: Page, code: string, status = 'current') {
  await open(page, '#/custom/custom-new')
  await editor.code(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(code)
  await expect(editor.status(page)).toHaveAttribute('data-editor-status', status)
}

test('an error that only the search reaches appears in the editor, with its run', async ({ page }) => {
  await enter(page, protocol("if (type === 'setup') state.table = []; else state.table.push(1)", AT_MOST_TWO_USES))
  await editor.check(page).click()
  await expect(editor.status(page)).toHaveAttribute('data-editor-status', 'search-error')
  await expect(page.locator('[data-outcome="failed"] li').last()).toContainText('"use"')
  await editor.showCounterexample(page).click()
  await expect(editor.errorLine(page)).toHaveAttribute('data-error-line', '4')
  await expect(page.locator('main')).toHaveAttribute('data-steps', '2')
})

test('a verdict on a field that never changes has a warning', async ({ page }) => {
  await enter(page, protocol('state.table = []', AT_MOST_TWO_USES))
  await editor.check(page).click()
  await expect(page.locator('[data-outcome="holds"] [data-verdict-warning]')).toContainText('uses')
})

test('an invariant that takes its argument for one state is an error at its line', async ({ page }) => {
  await enter(page, protocol('state.uses++', '(state) => !state.uses'), 'error')
  await expect(editor.errorLine(page)).toHaveAttribute('data-error-line', '5')
})

test('a protocol that uses up the computation of a run opens, and has a counterexample', async ({ page }) => {
  const endless = "for (let i = 0; i < 1e5; i++); state.uses = (state.uses + 1) % 4; ctx.send('B', { type })"
  await enter(page, protocol(endless, AT_MOST_TWO_USES))
  await expect(page.locator('[data-run-verdict]')).toHaveAttribute('data-run-verdict', 'violated')
  await editor.examples(page).press('End')
  await expect(page.locator('[data-conclusion]')).toContainText(String(await lastStep(page)))
  await editor.check(page).click()
  await expect(editor.showCounterexample(page)).toBeVisible()
})
