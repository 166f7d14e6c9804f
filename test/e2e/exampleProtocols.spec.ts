import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { EXAMPLE_SOURCES, readExampleSource } from '../../src/protocols/custom/examples.ts'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { publicText } from '../support/scenarios.ts'
import { modelChecker } from './locators/analysis.ts'
import { protocolEditor as editor } from './locators/protocolEditor.ts'
import { scenarios } from './locators/scenarios.ts'
import { expect, open, showInvariants, showSummary, test } from './support/fixtures.ts'
import { lastStep, pressTo } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const SEARCH = { timeout: 30_000 }

/**
 * The first bug needs a crash, and the second bug needs no fault. `unit/protocols/custom/examples.test.ts` checks the
 * other examples.
 */
const INVARIANTS = { 'two-phase-commit': 'Agreement', paxos: 'Agreement' }

const violationNote = (page: Page) => page.locator('[data-figure] [data-violated-invariants]')

async function expectCounterexampleToReplay(page: Page) {
  await expect(modelChecker.result(page)).toHaveAttribute('data-outcome', 'violated', SEARCH)
  await modelChecker.replay(page).click()
  await expect(page.locator('[data-branch]').first()).toHaveAttribute('data-branch', '1')
}

for (const [example, invariant] of Object.entries(INVARIANTS)) {
  test(`the lesson on ${example} leads to its bug, whose counterexample replays`, async ({ page }) => {
    await open(page, `#/custom/custom-${example}`)
    await pressTo(page, 'End', await lastStep(page))
    await showSummary(page)
    await page.locator('[data-suggestion]').click()
    await expect(page).toHaveURL(new RegExp(`custom-${example}-broken`))
    // The URL changes while the previous run is still on screen.
    await expect(scenarios.picker(page, JSON.parse(publicText(`custom-${example}-broken`)).title)).toBeVisible()
    await lastStep(page)
    await pressTo(page, 'Home', 0)
    await showInvariants(page)
    await modelChecker.check(page, invariant).click()
    await expectCounterexampleToReplay(page)
    await expect(violationNote(page)).toHaveCount(0)
    await pressTo(page, 'End', await lastStep(page))
    await expect(violationNote(page)).toContainText(invariant)
  })
}

test('a vote that is not durable breaks two-phase commit only when the search allows a crash', async ({ page }) => {
  await open(page, '#/custom/custom-two-phase-commit')
  await editor.open(page).click()
  await editor.code(page).press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(readExampleSource(EXAMPLE_SOURCES['custom-two-phase-commit-broken']))
  await expect(page).not.toHaveURL(/custom-two-phase-commit/)
  await editor.check(page).click()
  await expect(modelChecker.result(page)).toHaveAttribute('data-outcome', 'holds', SEARCH)
  await expect(page.locator('[data-run-verdict]')).toHaveAttribute('data-run-verdict', 'holds')
  await modelChecker.allowCrash(page).click()
  await expectCounterexampleToReplay(page)
  await expect(page.locator('[data-run-verdict]')).toHaveAttribute('data-run-verdict', 'violated')
})

test('the released code of an example has today’s figure in a link, a scenario file and a protocol file', async ({
  page,
}) => {
  const source = JSON.parse(readFileSync('test/released/exampleProtocols.json', 'utf8'))['two-phase-commit.js']
  const scenario = { schema: 'clusterscope/1', lab: 'custom', title: 'Stored', config: { source }, actions: [] }
  // Only today's code has a view, which names the role of each node.
  const role = page.locator('[data-figure]').getByText('Coordinator', { exact: true }).first()
  await open(page, `#/custom/~${compressForUrl({ v: 2, scenario })}`)
  await expect(role).toBeVisible()
  for (const [name, text] of [
    ['stored.json', JSON.stringify(scenario)],
    ['stored.js', source],
  ]) {
    await open(page, '#/custom/custom-paxos/0')
    await expect(role).toBeHidden()
    await page
      .locator('input[type="file"]')
      .first()
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
    await expect(role).toBeVisible()
  }
})
