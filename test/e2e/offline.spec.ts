import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { countNonOptionalLectureStops } from '../../src/engine/lecture/lecture.ts'
import { publicLecture } from '../support/lectures.ts'
import { common } from './locators/common.ts'
import { exporting } from './locators/exporting.ts'
import { labPages } from './locators/labPages.ts'
import { manual } from './locators/manual.ts'
import { question } from './locators/study.ts'
import { offline, updates } from './locators/updates.ts'
import { downloadExport } from './support/downloadExport.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { OWN_LECTURE, OWN_SCREENS, openLectureFile } from './support/lectures.ts'
import { lastStep, pressTo } from './support/stepping.ts'

test.use({ serviceWorkers: 'allow', fresh: true })

/** Visits the app once, which caches the whole site, and disconnects. */
async function visitThenGoOffline(page: Page) {
  await open(page, '#/chord/chord-join-50')
  // The service worker is `waitUntilReady` shortly before it controls this page, so wait for the controller.
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { polling: 100 })
  await page.context().setOffline(true)
}

test('after one visit, the whole app works without a network', async ({ page, context }, testInfo) => {
  await visitThenGoOffline(page)

  await test.step('user-defined functions run, although their interpreter was never used before', async () => {
    await open(page, '#/mapreduce/mapreduce-average')
    await page.keyboard.press('End')
    await expect(labPages.combinerWarning(page).first()).toBeVisible()
  })

  await test.step('experiments run', async () => {
    await open(page, '#/chord/experiments/path-length/nodes=64&lookups=500&bits=32&seed=3')
    await labPages.runExperiment(page).click()
    await expect(page.locator('[data-work]')).toHaveAttribute('data-work', 'done')
  })

  await test.step('the app loads and steps', async () => {
    await open(page, '#/chord/chord-join-50')
    await page.reload()
    await waitUntilReady(page)
    await pressTo(page, 'ArrowRight', 1)
  })

  await test.step('the manual opens, with its pictures', async () => {
    await page.keyboard.press('?')
    const [tab] = await Promise.all([context.waitForEvent('page'), manual.topicLink(page).click()])
    await expect(tab.locator('main img').first()).not.toHaveJSProperty('naturalWidth', 0)
    await tab.close()
    await page.keyboard.press('Escape')
  })

  await test.step('a built-in lecture opens', async () => {
    await open(page, '#/lecture-2')
    await expect(page.locator('main')).toHaveAttribute('data-lecture', 'lecture-2')
    await expect(offline.status(page, 'ready')).toBeVisible()
  })

  await test.step('a chapter’s question and live system work', async () => {
    await page.goto('about:blank')
    await open(page, '#/chapter-quorums/study/5')
    await question.choices(page).first().click()
    await expect(question.choices(page).first()).toHaveAttribute('data-verdict', 'wrong')
    await open(page, `#/chapter-quorums/study/${countNonOptionalLectureStops(await publicLecture('chapter-quorums'))}`)
    await expect(page.locator('[data-live-node]').first()).toBeVisible()
  })

  await test.step('a lecture is exported as one HTML file and presented', async () => {
    await page.goto('about:blank')
    await openLectureFile(page, OWN_LECTURE)
    await exporting.openButton(page).click()
    const { content } = await downloadExport(page, exporting.htmlFile)
    expect(String(content)).toContain('data:font/woff2')
    const file = testInfo.outputPath('lecture.html')
    writeFileSync(file, content)
    await page.goto(pathToFileURL(file).href)
    for (const headline of OWN_SCREENS) {
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(headline)
      await page.keyboard.press('ArrowRight')
    }
    await expect(page.locator('#picture > svg')).toBeVisible()
  })

  await test.step('a run can be saved as one HTML file offline, after it has been saved once online', async () => {
    await open(page, '#/chord/chord-join-50')
    await common.shareMenu(page).click()
    await exporting.openItem(page).click()
    for (const isOffline of [false, true]) {
      await context.setOffline(isOffline)
      const download = page.waitForEvent('download')
      await exporting.htmlFile(page).click()
      await download
    }
  })
})

test('on a metered connection, only the opened files are saved until the user asks for all', async ({
  page,
  context,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
  const listSavedFiles = () =>
    page.evaluate(async () => {
      const requests = (await caches.keys()).map(async (name) => (await caches.open(name)).keys())
      return (await Promise.all(requests)).flat().map(({ url }) => url)
    })
  await open(page, '#/chord/chord-join-50')
  await page.keyboard.press('?')
  await expect(offline.status(page, 'metered')).toBeVisible()
  expect((await listSavedFiles()).length).toBeLessThan(60)

  await test.step('the opened lesson works offline', async () => {
    await context.setOffline(true)
    await page.reload()
    await waitUntilReady(page)
    await pressTo(page, 'ArrowRight', 1)
    await page.keyboard.press('?')
    await expect(offline.status(page, 'metered')).toBeVisible()
    await context.setOffline(false)
  })

  await test.step('after the download, another lab works offline in the same tab', async () => {
    await offline.download(page).click()
    await expect(offline.status(page, 'ready')).toBeVisible({ timeout: 0 })
    await expect(updates.reload(page)).toHaveCount(0)
    await page.keyboard.press('Escape')
    await context.setOffline(true)
    await open(page, '#/raft/raft-request')
    await pressTo(page, 'End', await lastStep(page))
  })
})
