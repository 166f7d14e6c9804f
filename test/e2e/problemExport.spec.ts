import type { Page } from '@playwright/test'
import { QUIZ_FORMATS, type QuizFormatName } from '../../src/problems/export/quizFormats.ts'
import { generateProblemVariants, maxVariantsPerProblemType } from '../../src/problems/export/variants.ts'
import { PROBLEM_TYPES } from '../../src/problems/problemTypes.ts'
import { common } from './locators/common.ts'
import { exporting, problemExport } from './locators/exporting.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { downloadExport } from './support/downloadExport.ts'
import { delayRequests, expect, test, waitUntilReady } from './support/fixtures.ts'

// Use reduced motion so that colors are not measured halfway through a fade.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function openDialog(page: Page, format: QuizFormatName) {
  await page.goto('./#/teach')
  await teachPage.exportProblems(page).click()
  await problemExport.formats[format](page).click()
  await problemExport.type(page).selectOption('chord-fingers')
}

for (const [menuItem, formats] of [
  ['html', ['worksheet', 'answer-key']],
  ['moodle', ['moodle']],
  ['qti', ['qti']],
] as const) {
  test(`each ${menuItem} download has the same bytes as an export in Node.js`, async ({ page }) => {
    await openDialog(page, menuItem)
    await problemExport.type(page).selectOption('all')
    await problemExport.count(page).fill('3')
    await problemExport.firstSeed(page).fill('4821')
    const groups = await generateProblemVariants({ types: PROBLEM_TYPES, count: 3, firstSeed: 4821 })
    for (const format of formats) {
      const button = format === 'answer-key' ? problemExport.downloadKey : problemExport.download
      const { name, content } = await downloadExport(page, button)
      expect(name.split('.').at(-1)).toBe(QUIZ_FORMATS[format].extension)
      expect(content.equals(Buffer.from(QUIZ_FORMATS[format].write(groups))), format).toBe(true)
    }
  })
}

test.describe('on a slow connection', () => {
  test.use({ fresh: true })

  test('the Share menu stays open when the problem arrives', async ({ page }) => {
    const release = await delayRequests(page, /fingerProblem-/)
    await page.goto('./#/practice/chord-fingers/7')
    await common.shareMenu(page).click()
    await expect(page.getByRole('menu')).toBeFocused()
    release()
    await waitUntilReady(page)
    await expect(page.getByRole('menu')).toBeFocused()
  })
})

test.describe('printing', () => {
  // On a reused page, the script below would also run in later tests, and fail in sandboxed frames.
  test.use({ fresh: true })

  test('the printed worksheet has its styles and no answer key', async ({ page }) => {
    // Records the worksheet at the moment when the browser starts to print its frame.
    await page.addInitScript(() => {
      const recordPrinting = ({ target }) => {
        if (!(target instanceof HTMLIFrameElement)) return
        target.contentWindow.print = () => {
          const [sheet, ...others] = target.contentDocument.querySelectorAll('section')
          document.body.dataset.printed = `${sheet.querySelectorAll('svg').length} ${others.length} ${getComputedStyle(sheet.querySelector('article')).breakInside}`
        }
      }
      document.addEventListener('load', recordPrinting, true)
    })
    await openDialog(page, 'html')
    await problemExport.count(page).fill('2')
    await problemExport.print(page).click()
    await expect(page.locator('body')).toHaveAttribute('data-printed', '2 0 avoid')
    await expect(problemExport.print(page)).toBeFocused()
  })
})

test('an invalid number is marked and prevents the export', async ({ page }) => {
  await openDialog(page, 'moodle')
  for (const [field, text] of [
    [problemExport.count, '0'],
    [problemExport.count, '1001'],
    [problemExport.firstSeed, ''],
  ] as const) {
    await field(page).fill(text)
    await expect(field(page)).toHaveAttribute('aria-invalid', 'true')
    await expect(problemExport.download(page.getByRole('dialog'))).toBeDisabled()
    await expectNoViolations(page, 'problem export')
    await field(page).fill('5')
    await expect(problemExport.download(page.getByRole('dialog'))).toBeEnabled()
  }
})

test('a long export can be canceled', async ({ page }) => {
  const downloads = []
  page.on('download', (download) => downloads.push(download))
  await openDialog(page, 'qti')
  await problemExport.count(page).fill(String(maxVariantsPerProblemType(1)))
  await problemExport.download(page.getByRole('dialog')).click()
  await expect(page.getByRole('progressbar')).not.toHaveAttribute('value', '0')
  await exporting.cancel(page).click()
  await expect(problemExport.download(page.getByRole('dialog'))).toBeFocused()
  expect(downloads).toEqual([])
})

test('an answer key that is exported later fits the last worksheet, and both show the seed', async ({ page }) => {
  await openDialog(page, 'html')
  await problemExport.count(page).fill('2')
  const seed = await problemExport.firstSeed(page).inputValue()
  expect(Number(seed)).toBeGreaterThanOrEqual(1e9)
  expect(String((await downloadExport(page, problemExport.download)).content)).toContain(`Seed ${seed}`)
  await page.reload()
  await teachPage.exportProblems(page).click()
  const key = String((await downloadExport(page, problemExport.downloadKey)).content)
  const types = PROBLEM_TYPES.filter(({ id }) => id === 'chord-fingers')
  const groups = await generateProblemVariants({ types, count: 2, firstSeed: Number(seed) })
  expect(key).toBe(QUIZ_FORMATS['answer-key'].write(groups))
  expect(key).toContain(`Seed ${seed}`)

  // Students know the worksheet's seed, so a quiz must not use it.
  await problemExport.formats.moodle(page).click()
  await expect(problemExport.firstSeed(page)).not.toHaveValue(seed)
  await problemExport.formats.html(page).click()
  await expect(problemExport.firstSeed(page)).toHaveValue(seed)
  await problemExport.newSeed(page).click()
  await expect(problemExport.firstSeed(page)).not.toHaveValue(seed)
})
