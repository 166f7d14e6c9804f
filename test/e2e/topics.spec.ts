import { PDFDocument } from 'pdf-lib'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { CORE_TOPICS, formatTopicPath, isScenarioEntry } from '../../src/labs/topics.ts'
import { PROBLEM_TYPES } from '../../src/problems/problemTypes.ts'
import { build } from './locators/build.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { job } from './locators/mapreduce.ts'
import { ownSystem } from './locators/ownSystem.ts'
import { raft } from './locators/raft.ts'
import { menus, teachPage, topicPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, openAsUser, test, waitUntilReady } from './support/fixtures.ts'
import { labContents } from './support/labContents.ts'

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } })

const MAX_MENU_ENTRIES = 8
const MAX_VIEWS = 3

test('every scenario, page and problem type is at most three clicks from the home page', async ({ page }) => {
  const reached = new Set<string>()
  await open(page, '')
  for (const { id, lessons } of COURSE_TOPICS) {
    await home.topic(page, id).click()
    await expect(topicPage.page(page, id)).toBeVisible()
    await expect(topicPage.lessons(page).locator('> svg:not(:empty)'), `thumbnails of ${id}`).toHaveCount(
      lessons.length,
    )
    // A link in a closed list costs one more click.
    const links = page.locator('main a:not(details details a)')
    for (const href of await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')))) reached.add(href)
    await page.goBack()
  }
  for (const { id } of CORE_TOPICS) {
    await build.linkOnCard(page, id).click()
    await ownSystem.liveTab(page).click()
    reached.add(`#/${await page.locator('main[data-page]').getAttribute('data-page')}`)
    await open(page, '')
  }
  const expected = [
    ...labContents.flatMap(({ lab, offeredPlaces, pages }) => [
      ...offeredPlaces,
      ...pages.map(({ id }) => `${lab}/${id}`),
    ]),
    ...PROBLEM_TYPES.map(({ id }) => `practice/${id}`),
  ]
  expect(expected.filter((path) => !reached.has(`#/${path}`))).toEqual([])
})

for (const topic of COURSE_TOPICS) {
  test(`the menus of ${topic.id} have at most eight entries, and its figure at most three views`, async ({ page }) => {
    const lesson = topic.lessons.find((name) => isScenarioEntry(topic.lab, name))
    await open(page, `#/${topic.lab}/${lesson}/1`)
    await menus.lessons(page).click()
    await expect(menus.allLessons(page)).toBeVisible()
    expect(await page.locator('[role^="menuitem"]').count()).toBeLessThanOrEqual(MAX_MENU_ENTRIES)
    await page.keyboard.press('Escape')
    expect(await menus.views(page).count()).toBeLessThanOrEqual(MAX_VIEWS)
    await menus.more(page).click()
    await expect(menus.tools(page)).toBeVisible()
    const entries = await menus.entries(page).allTextContents()
    expect(entries.length, entries.join(' | ')).toBeLessThanOrEqual(MAX_MENU_ENTRIES)
    await page.keyboard.press('Escape')
    await common.topicLine(page).getByRole('link').click()
    await expect(page).toHaveURL(new RegExp(`#${formatTopicPath(topic)}$`))
  })
}

test('the topic page and the Teach page fit a laptop and a phone, in both themes', async ({ page }) => {
  for (const path of ['#/topics/chord', '#/teach'])
    for (const [size, colorScheme] of [
      [{ width: 1366, height: 768 }, 'light'],
      [{ width: 390, height: 844 }, 'dark'],
    ] as const) {
      await page.setViewportSize(size)
      await page.emulateMedia({ colorScheme })
      await openAsUser(page, path)
      await expect(page.locator(`main[data-guide="${path.split('/').at(-1)}"]`)).toBeVisible()
      await expectNoViolations(page, `${path} at ${size.width} px`)
      expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0)
    }
})

test('by keyboard, a closed list opens a lesson, and Teach presents a lecture', async ({ page }) => {
  await openAsUser(page, '#/topics/chord')
  await topicPage.moreLessons(page).press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/chord-lookup-37/)
  await waitUntilReady(page)
  await teachPage.open(page).press('Enter')
  await teachPage.present(teachPage.lecture(page, 'lecture-1')).press('Enter')
  await expect(page.locator('html')).toHaveAttribute('data-mode', 'presenter')
  await expect(page).toHaveURL(/lecture-1/)
})

test('an unknown topic is reported', async ({ page }) => {
  await openAsUser(page, '#/topics/kafka')
  await expect(common.errorNotices(page)).toHaveCount(1)
  await expect(page.locator('main[data-home]')).toBeVisible()
})

test('the views of word count switch the figure, and the search opens an action of the More menu', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-word-count/20')
  for (const index of [1, 2, 0]) {
    const before = await page.locator('[data-figure] svg').first().innerHTML()
    await menus.views(page).nth(index).click()
    await expect(menus.views(page).nth(index)).toHaveAttribute('aria-pressed', 'true')
    await expect(page.locator('[data-figure] svg').first()).not.toHaveJSProperty('innerHTML', before)
  }
  await page.keyboard.press('/')
  await menus.searchResult(page, job.crashWorkerLabel).click()
  await page.locator('form [type="submit"]').click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('the search opens an action of a node that is not selected', async ({ page }) => {
  await open(page, '#/raft/raft-request/8')
  await page.keyboard.press('/')
  await page.keyboard.type('S3')
  await menus.searchResult(page, 'Node S3: Pause').click()
  await expect(raft.server(page, 'S3')).toHaveAttribute('data-role', 'stopped')
})

for (const topic of CORE_TOPICS) {
  test(`the summary of ${topic.id} prints on one sheet of A4 or Letter paper`, async ({ page }) => {
    await openAsUser(page, `#${formatTopicPath(topic)}`)
    await topicPage.summary(page).click()
    await expect(topicPage.print(page)).toBeEnabled()
    await expect(page.locator('main figure img')).toHaveCount(topic.chapter.figures.length)
    await expect(page.locator('main h2')).toBeVisible()
    for (const format of ['A4', 'Letter'])
      expect((await PDFDocument.load(await page.pdf({ format }))).getPageCount(), format).toBe(1)
  })
}
