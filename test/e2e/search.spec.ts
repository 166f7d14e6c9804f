import { common } from './locators/common.ts'
import { search } from './locators/search.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, openAsUser, test } from './support/fixtures.ts'

test.use({ viewport: { width: 1366, height: 768 } })

/** Chooses the first result of a kind, and expects the page to show the sentence of that result. */
async function openFirstResult(page, query, kind) {
  await search.field(page).fill(query)
  const result = search.results(page, kind).first()
  const sentence = await result.locator('p').textContent()
  await result.click()
  await expect(page.locator('main [data-source]').first()).toHaveAttribute('data-source', sentence)
}

test('a question opens the screen with the sentence that matched', async ({ page }) => {
  await open(page, '')
  await search.box(page).click()
  await search.field(page).fill('what is a barrier')
  await expect(search.results(page, 'definition').first()).toBeVisible()
  await expectNoViolations(page, 'the search')
  await openFirstResult(page, 'third read up to date eventual consistency', 'lesson')
  await expect(page).toHaveURL(/#\/quorum\/quorum-stale-read\/[1-9]/)

  await page.keyboard.press('/')
  await openFirstResult(page, 'what happens if the namenode dies', 'chapter')
  await page.goBack()
  await expect(page).toHaveURL(/#\/quorum\/quorum-stale-read\/[1-9]/)
})

test('a lecturer shows a result, and returns to the lecture with one press', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/every-pair-of-quorums')
  await enterPresenterMode(page)
  const [url, headline] = [page.url(), await common.narration(page).textContent()]
  for (const [query, kind] of [
    ['why are hdfs blocks so big', 'chapter'],
    ['third read up to date eventual consistency', 'lesson'],
  ]) {
    await search.presenterButton(page).click()
    await openFirstResult(page, query, kind)
    await (kind === 'chapter' ? search.backToLecture(page).click() : page.keyboard.press('Backspace'))
    await expect(common.narration(page)).toHaveText(headline)
    await expect(page).toHaveURL(url)
    await expect(page.locator('main')).toHaveAttribute('data-presenting')
    await expect(search.backToLecture(page)).toHaveCount(0)
  }
})
