import { readFileSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { GERMAN, GERMAN_FILES } from '../support/germanText.ts'
import { common } from './locators/common.ts'
import { job, result } from './locators/mapreduce.ts'
import { keySteps } from './locators/presenting.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const notice = (page: Page, hasText: string | RegExp) => page.locator('article[data-kind]', { hasText })

async function drop(page: Page, name: string, bytes: Buffer) {
  await page.evaluate(
    ([file, text]) => {
      const data = new DataTransfer()
      data.items.add(new File([Uint8Array.from(atob(text), (char) => char.charCodeAt(0))], file))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
    },
    [name, bytes.toString('base64')] as const,
  )
}

async function expectGermanSplit(page: Page) {
  await expect(job.split(page, 0)).toContainText(/Für\s*große\s*Texte/)
  // The mode decides whether the nodes are drawn, and thus how much text fits in a split.
  await page.locator('main[data-recording=false]').waitFor()
  await keySteps.switchOff(page).click()
  await waitUntilReady(page)
  await expect(job.split(page, 0)).toContainText(job.splitTitle(0))
  return page.locator('[data-split]').allTextContents()
}

/** Runs the job to its end and checks the words that it counted. */
async function expectGermanWords(page: Page) {
  await page.locator('main').press('End')
  await job.showResult(page).click()
  await expect(result.summary(page)).toContainText(/\b23\b/)
  await result.word(page, 'große').click()
  await expect(result.word(page, 'große')).toHaveAccessibleName(/ 2$/)
  await expect(common.narration(page).locator('mark')).toHaveText('große')
  await expect(page.locator('[data-holds="true"]')).toHaveCount(2)
  const cutOff = await page.locator('aside ol span').evaluateAll((texts) =>
    texts.filter((text) => {
      const letters = document.createRange()
      letters.selectNodeContents(text)
      const { top, height } = letters.getBoundingClientRect()
      return height > 0 && top < text.getBoundingClientRect().top
    }),
  )
  expect(cutOff, 'lines whose capitals lose their dots').toEqual([])
}

test('a German text gives the same words in UTF-8, in UTF-16 and when pasted, and Latin-1 is refused', async ({
  page,
}) => {
  await open(page, '#/mapreduce/mapreduce-word-count/0')
  await drop(page, 'marked.txt', GERMAN_FILES['utf-8-with-mark.txt'])
  const splits = await expectGermanSplit(page)
  await expectGermanWords(page)

  await open(page, '#/mapreduce/mapreduce-word-count/0')
  await job.textMenu(page).click()
  await job
    .textFileField(page)
    .setInputFiles({ name: 'utf-16.txt', mimeType: 'text/plain', buffer: GERMAN_FILES['utf-16.txt'] })
  await page.keyboard.press('Escape')
  expect(await expectGermanSplit(page)).toEqual(splits)

  await open(page, '#/mapreduce/mapreduce-word-count/0')
  await job.textMenu(page).click()
  await page.getByRole('textbox').fill(GERMAN)
  await job.runText(page).click()
  expect(await expectGermanSplit(page)).toEqual(splits)

  await drop(page, 'latin-1.txt', Buffer.from(GERMAN, 'latin1'))
  await expect(notice(page, /latin-1\.txt.*UTF-8/)).toBeVisible()
})

test('the result page shows the reducer output of a custom job, and defaults to the text of the open run', async ({
  page,
}) => {
  await open(page, '#/mapreduce/mapreduce-inverted-index/0')
  // A custom job edits its named files in the job editor, so it has no text menu with word count's settings.
  await expect(job.functionsMenu(page)).toBeVisible()
  await expect(job.textMenu(page)).toHaveCount(0)
  await page.locator('main').press('End')
  await job.showResult(page).click()
  await expect(common.narration(page)).toBeVisible()
  await expect(result.pairs(page)).toBeVisible()
  await page.getByRole('searchbox').fill('rose')
  await expect(result.pairs(page).getByRole('listitem')).toHaveCount(1)
  const [download] = await Promise.all([page.waitForEvent('download'), result.downloadCsv(page).click()])
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/^\ufeffreducer,key,value\r\n\d,rose,.*\r\n$/)

  await open(page, '#/mapreduce/mapreduce-word-count/0')
  await page.evaluate(() => {
    location.hash = '/mapreduce/result'
  })
  await expect(result.summary(page)).toContainText((await modelOf('mapreduce-word-count')).scenario.title)
  await expect(result.summary(page)).toContainText(/\b26\b/)
})

test('a text too long to step through is counted on the result page, where its words are searched, sorted and downloaded', async ({
  page,
}, info) => {
  // A text of 9 MB: 30,000 words, where word n occurs about 30,000 / n times, a repeated line with commas, and a
  // spreadsheet formula.
  const word = (n: number) => `w${n.toString(36)}`
  const lines: string[] = ['=1+1 ']
  for (let n = 1; n <= 30_000; n++) lines.push(`${word(n)} `.repeat(Math.ceil(30_000 / n)))
  const text = `${lines.join('\n')}\n${'the same line, again and again, to make it long\n'.repeat(170_000)}`
  const file = info.outputPath('long.txt')
  writeFileSync(file, text)
  await open(page, '#/mapreduce/mapreduce-word-count/0')
  await job.textMenu(page).click()
  await job.textFileField(page).setInputFiles(file)
  await expect(result.heading(page)).toContainText(/long\.txt\D+9\.\d MB/)
  await result.stepFirstPart(page).click()
  await expect(page.locator('[data-split="0"]')).toContainText('=1+1')
  await page.goBack()
  await result.countAll(page).click()
  await expect(common.narration(page)).toContainText(/again\D+340,000/)
  await page.getByRole('searchbox').fill(word(3000))
  await result.word(page, word(3000)).click()
  await expect(common.narration(page)).toContainText(new RegExp(`${word(3000)}\\D+10\\b`))
  await expect(page.locator('[data-holds="true"]')).toHaveCount(2)
  await page.getByRole('searchbox').fill('')
  await result.wordsVerbatim(page).click()
  await result.alphabeticalOrder(page).click()
  const [download] = await Promise.all([page.waitForEvent('download'), result.downloadCsv(page).click()])
  const rows = readFileSync(await download.path(), 'utf8').split('\r\n')
  expect(rows[0]).toBe('\ufeffword,count')
  expect(rows).toContain("'=1+1,1")
  expect(rows).toContain(`${word(3)},10000`)
  expect(rows).toContain('"again,",170000')
})
