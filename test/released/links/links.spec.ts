import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { LABS } from '../../../src/labs/registry.ts'
import { findCourseTopic } from '../../../src/labs/topics.ts'

import { common } from '../../e2e/locators/common.ts'
import { expect, showState, test, waitUntilReady } from '../../e2e/support/fixtures.ts'
import { expectNarration, modelOf } from '../../e2e/support/model.ts'
import { publicText } from '../../support/scenarios.ts'

interface ReleasedLink {
  readonly kind: string
  readonly hash: string
  /** The window title at the release. It is compared only where the link itself contains the scenario's title. */
  readonly title: string
  /** The narration at the release, for reference. Absent for pages other than runs. */
  readonly narration?: string
  /** Values that the narration or the page must still show, whatever its wording. */
  readonly must: readonly string[]
  /** Selects an element that proves that the link opened the same state. */
  readonly selector: string
}

const readList = (file: string) => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'))
const firstRelease: readonly ReleasedLink[] = readList('links.json')
/** c050a76.test.ts checks the links with an event mark against the model. */
const pageLinks = (readList('c050a76.json') as string[]).filter(
  (hash) => !/\/x[0-9a-z]{1,7}$/.test(hash) && !firstRelease.some((link) => link.hash === hash),
)

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Opens a link and expects the window title of its scenario or page. Only a test's first link loads the app. */
async function openLink(page: Page, hash: string, releasedTitle = '') {
  const [, labId, name] = hash.split('/')
  const lab = LABS.find(({ id }) => id === labId)
  const { pages } = await lab.loadContents()
  const title = name.startsWith('~')
    ? releasedTitle.split(' · ')[0]
    : (pages.find(({ id }) => id === name) ?? JSON.parse(publicText(name))).title
  const isHdfs = findCourseTopic(labId, name)?.id === 'hdfs'
  await page.goto(`./${hash}`)
  await expect.poll(() => page.title()).toContain(`${title} · ${isHdfs ? 'HDFS' : lab.title}`)
  await waitUntilReady(page)
}

test('a link of release c050a76 opens at its event', async ({ page }) => {
  await openLink(page, '#/chord/chord-join-50/11/x1plryd4')
  await expectNarration(page, await modelOf('chord-join-50'), 11)
  await expect(page.getByRole('article')).toHaveCount(0)
})

test('a link to a key step of a long run never gains a stepping mode', async ({ page }) => {
  const hash = '#/stack/stack-machine-dies/381/xhfskyt'
  const hashes = new Set<string>()
  const onNavigation = () => hashes.add(new URL(page.url()).hash)
  page.on('framenavigated', onNavigation)
  await openLink(page, hash)
  await expect(page.locator('main[data-recording=false] [data-pace="keySteps"]')).toBeAttached()
  page.off('framenavigated', onNavigation)
  expect([...hashes]).toEqual([hash])
})

test('links of the first release open the same state', async ({ page }) => {
  for (const { kind, hash, title, narration, must, selector } of firstRelease) {
    await test.step(kind, async () => {
      await openLink(page, hash, title)
      await expect(page.locator(selector).first()).toBeAttached()
      const main = page.locator('main').first()
      await expect(page.locator('main[data-recording=true]')).toHaveCount(0)
      // At the end of a run, a conclusion replaces the last step's sentence, whose values are then in the State panel.
      const isConcluded = (await page.locator('[data-conclusion]').count()) > 0
      if (isConcluded) await showState(page)
      const shown = async () => {
        if (narration !== undefined && !isConcluded) return common.narration(page).innerText()
        const fields = await main.locator('input').evaluateAll((all) => all.map((item) => item.value))
        return `${await main.innerText()} ${fields.join(' ')}`
      }
      for (const value of must) await expect.poll(shown).toContain(value)
      if (isConcluded) await common.panelToggle(page, 'State').click()
      await expect(common.errorNotices(page)).toHaveCount(0)
    })
  }
})

test('links of release c050a76 open their pages without an error', async ({ page }) => {
  expect(pageLinks).toHaveLength(10)
  for (const hash of pageLinks) {
    await test.step(hash, async () => {
      const target = hash.split('/').slice(1, 3).join('/')
      await openLink(page, hash)
      await expect(page.locator('main')).toHaveAttribute('data-page', target)
      await expect(page.locator('[aria-live="assertive"] > *, [role="alert"]:not(:empty)')).toHaveCount(0)
      expect(new URL(page.url()).hash).toContain(`#/${target}`)
    })
  }
})
