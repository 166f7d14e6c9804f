import type { Page } from '@playwright/test'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../src/page-models/resultCalculators.ts'
import { compressForUrl, decompressFromUrl } from '../../src/store/url/urlCompression.ts'
import { common } from './locators/common.ts'
import { actions } from './locators/manualActions.ts'
import { keySteps, lecture, presenter, SENTENCES_WITH_W_1, speakerView } from './locators/presenting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, openAsUser, setHash, test, waitUntilReady } from './support/fixtures.ts'
import { chooseLectureFile, expectScreen, OWN_LECTURE, OWN_SCREENS, openLectureFile } from './support/lectures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { lastStep, pressTo } from './support/stepping.ts'

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

async function pressThrough(page: Page, key: string, screens: readonly string[]) {
  for (const screen of screens) {
    await page.keyboard.press(key)
    await expectScreen(page, screen)
  }
}

async function presentOwnLecture(page: Page, screenCount = 1) {
  await openLectureFile(page, OWN_LECTURE)
  await lecture.start(page).click()
  await expectScreen(page, OWN_SCREENS[0])
  await pressThrough(page, 'ArrowRight', OWN_SCREENS.slice(1, screenCount))
}

test('a lecture file is presented to its end and back, and the Back button returns to its overview', async ({
  page,
}) => {
  await presentOwnLecture(page, OWN_SCREENS.length)
  await page.keyboard.press('PageDown')
  await expect(lecture.endNote(page)).toBeVisible()
  await pressThrough(page, 'ArrowLeft', OWN_SCREENS.slice(0, -1).toReversed())
  await expect(lecture.endNote(page)).toHaveCount(0)
  await pressThrough(page, 'PageDown', OWN_SCREENS.slice(1, 3))
  await page.goBack()
  await lecture.resume(page).click()
  await expectScreen(page, OWN_SCREENS[2])
})

test('every page keeps its headline if the key step spells the settings differently from the page', async ({
  page,
}) => {
  const stops = Object.keys(PAGE_RESULTS_CALCULATOR_LOADERS).map((path) => ({
    title: path,
    page: path,
    beats: ['/', '', '//'].map((at) => ({ at, claim: `${path} at “${at}”` })),
  }))
  await openLectureFile(page, { ...OWN_LECTURE, sections: [{ title: 'Pages', stops }] })
  await lecture.start(page).click()
  await expectScreen(page, 'Pages')
  await page.clock.install()
  for (const { claim } of stops.flatMap(({ beats }) => beats)) {
    await pressThrough(page, 'ArrowRight', [claim])
    // A page writes its settings to the URL with a delay.
    await page.clock.fastForward(1_000)
    await expectScreen(page, claim)
  }
})

test("the quorum sliders show the lecture's headline", async ({ page }) => {
  const stop = { title: 'Sliders', scenario: 'quorum-sliders', beats: [{ at: 'start', claim: 'My sliders' }] }
  const file = { ...OWN_LECTURE, sections: [{ title: 'Sizes', stops: [stop] }] }
  await openLectureFile(page, file)
  await lecture.start(page).click()
  await expectScreen(page, 'Sizes')
  await pressThrough(page, 'ArrowRight', ['My sliders'])
})

test('no key press is lost while a run loads or an animation plays', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await presentOwnLecture(page, 3)
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowRight')
  await expectScreen(page, OWN_SCREENS[6])
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowLeft')
  await expectScreen(page, OWN_SCREENS[3])
})

test('the next stop loads before its key press, and a failure of that load goes unnoticed', async ({ page }) => {
  await page.route('**/scenarios/quorum-overlap.json', (route) => route.fulfill({ body: 'damaged' }), { times: 1 })
  const failed = page.waitForResponse('**/scenarios/quorum-overlap.json')
  await open(page, '#/lecture-1')
  await lecture.start(page).click()
  await failed
  await expectScreen(page, 'Quorums')
  await expect(common.errorNotices(page)).toHaveCount(0)
  await pressThrough(page, 'ArrowRight', [/^A key has N/])
})

test('every kind of screen survives a reload, in presenter mode', async ({ page }) => {
  await presentOwnLecture(page)
  let previousUrl = 'about:blank'
  for (const screen of OWN_SCREENS) {
    await expectScreen(page, screen)
    // The headline appears before the screen has loaded, and the URL afterward.
    await expect(page).not.toHaveURL(previousUrl)
    await page.reload()
    await expect(page.locator('[data-mode="presenter"]')).toBeAttached()
    await expectScreen(page, screen)
    await waitUntilReady(page)
    previousUrl = page.url()
    await page.keyboard.press('ArrowRight')
  }
})

test('an optional stop can be opened or ticked, and a false headline is not shown', async ({ page }) => {
  await openLectureFile(page, OWN_LECTURE)
  await lecture.optionalStops(page).click()
  await lecture.stop(page, 'Extra ring').click()
  await expectScreen(page, 'An optional screen')
  const join = await modelOf('chord-join-50')
  await pressThrough(page, 'ArrowRight', [join.narrationAt(join.stepOf('adopt(44, 50)')), 'Node 50 has crashed'])
  await pressThrough(page, 'ArrowLeft', ['After the join'])

  await page.goBack()
  await lecture.optionalStops(page).click()
  await lecture.include(page, 'Extra ring').check()
  await lecture.start(page).click()
  await pressThrough(page, 'ArrowRight', [...OWN_SCREENS.slice(1, 4), 'An optional screen'])
})

test('the lecture carries on after single messages, All messages mode, an action and a changed page', async ({
  page,
}) => {
  const main = page.locator('main')
  await presentOwnLecture(page, 3)
  await page.keyboard.press('Shift+ArrowRight')
  await expect(main).toHaveAttribute('data-step', '1')
  await pressThrough(page, 'ArrowRight', ['After the join'])

  await page.keyboard.press('b')
  await page.keyboard.press('ArrowRight')
  await expect(main).toHaveAttribute('data-step', String((await modelOf('chord-join-50')).stepOf('adopt(44, 50)') + 1))
  await page.keyboard.press('End')
  await pressThrough(page, 'ArrowRight', ['Node 50 has crashed'])

  await pressThrough(page, 'ArrowLeft', ['After the join'])
  await page.locator('[data-stage] [data-node="20"]').first().click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(page.locator('[data-branch="1"]').first()).toBeAttached()
  await pressTo(page, 'End', await lastStep(page))
  // After the outcome of a change, the lecture returns to the screen that the lecturer left.
  await pressThrough(page, 'ArrowRight', ['After the join', ...OWN_SCREENS.slice(4, 7)])

  await page.keyboard.press('Escape')
  await actions.addNode(page).click()
  await expect(plainNarration(page)).not.toHaveText(OWN_SCREENS[6])
  await pressThrough(page, 'ArrowRight', ['Second page screen'])
  await keySteps.goTo(page, 1).click()
  await expectScreen(page, 'First page screen')
})

test('a shared link opens the overview, and an invalid file or link is refused with the path of the field', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openLectureFile(page, OWN_LECTURE)
  await lecture.share(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  const other = await context.newPage()
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await expect(other.getByRole('heading', { level: 1 })).toHaveText(OWN_LECTURE.title)

  const withStops = (stops) => ({ ...OWN_LECTURE, title: 'Invalid', sections: [{ title: 'S', stops }] })
  await chooseLectureFile(page, withStops([{ title: 'A', scenario: 'chord-nothing' }]))
  await expect(common.errorNotices(page)).toContainText('sections[0].stops[0].scenario')
  // This page exists, but it has no results that a headline could be checked against.
  await chooseLectureFile(page, withStops([{ title: 'A', page: 'raft/figure-8', beats: [{ at: '', claim: 'C' }] }]))
  await expect(common.errorNotices(page)).toContainText('sections[0].stops[0].page')
  await chooseLectureFile(page, withStops(Array(1001).fill({})))
  await expect(common.errorNotices(page)).toContainText(/1,?001/)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(OWN_LECTURE.title)
  await setHash(other, `/lecture/~${compressForUrl(withStops([{ title: 5 }]))}`)
  await expect(common.errorNotices(other)).toContainText('sections[0].stops[0].title')
})

test('a position that an earlier version has stored is ignored', async ({ page }) => {
  const state = { lecture: 'lecture-1', stops: [{ path: '/chord/chord-join-50', question: 'Old' }], at: 0, beat: 0 }
  await page.addInitScript((text) => sessionStorage.setItem('clusterscope.lecture', text), JSON.stringify({ state }))
  await open(page, '#/chord/chord-join-50')
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('main')).toHaveAttribute('data-step', '1')
})

test('a link for students has no speaker notes, not even those of an embedded scenario', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const beats = [{ at: 'start', claim: 'Public', check: [{ path: 'nodes.44.successor', equals: 58 }], notes: 'Secret' }]
  const stops = [
    { title: 'Own key steps', scenario: 'chord-join-50', beats },
    { title: 'Embedded', scenario: { ...OWN_LECTURE.sections[0].stops[2].scenario, beats } },
    { title: 'Inherited key steps', scenario: 'chord-join-50' },
  ]
  await openLectureFile(page, { ...OWN_LECTURE, sections: [{ title: 'S', stops }] })
  await lecture.share(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const shared = JSON.stringify(decompressFromUrl(link.split('~')[1], 1e6).value)
  expect(shared).toContain('Public')
  expect(shared).not.toMatch(/Secret|"notes"/)
})

test('the link to a step has no speaker notes of an embedded scenario', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const beats = [{ at: 'start', claim: 'Public', check: [{ path: 'nodes.44.successor', equals: 58 }], notes: 'Secret' }]
  const stops = [{ title: 'Embedded', scenario: { ...OWN_LECTURE.sections[0].stops[2].scenario, beats } }]
  await openLectureFile(page, { ...OWN_LECTURE, sections: [{ title: 'S', stops }] })
  await lecture.stop(page, stops[0].title).click()
  await expectScreen(page, 'Public')
  await page.keyboard.press('ControlOrMeta+k')
  await lecture.copyStepLinkOption(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const shared = JSON.stringify(decompressFromUrl(link.split('~')[1].split('/')[0], 1e6).value)
  expect(shared).toContain('Public')
  expect(shared).not.toContain('Secret')
})

test('a screen reader hears the formula of a choice, and its exponent is legible in a hall', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const choices = ['$2^{i-1}$', '$i$'].map((text, i) => ({ text, correct: i === 0, explanation: 'Because.' }))
  const stops = [{ title: 'Fingers', scenario: 'chord-join-50', beats: [{ at: 'start', claim: 'How far?', choices }] }]
  await openLectureFile(page, { ...OWN_LECTURE, formulas: true, sections: [{ title: 'S', stops }] })
  await lecture.stop(page, stops[0].title).click()
  await expect(page.getByRole('button', { name: '2^(i − 1)' })).toBeVisible()
  await page.keyboard.press('p')
  const exponent = page.locator('[data-phase] .msupsub .mathnormal')
  const readSize = () => exponent.evaluate((i) => Number.parseFloat(getComputedStyle(i).fontSize) * i.currentCSSZoom)
  await expect.poll(readSize).toBeGreaterThanOrEqual(18)
})

test('screens have running numbers, and a typed number opens its screen', async ({ page }) => {
  await presentOwnLecture(page, 2)
  await expect(lecture.screenNumber(page)).toHaveText('2')
  // The fifth screen follows an optional stop, which has no numbers.
  await page.keyboard.type('56')
  await page.keyboard.press('Backspace')
  await page.keyboard.press('Enter')
  await expectScreen(page, OWN_SCREENS[4])
  await expect(lecture.screenNumber(page)).toHaveText('5')
  await page.keyboard.type('99')
  await page.keyboard.press('Enter')
  await expect(common.infoNotices(page)).toContainText('99')
  await page.keyboard.type('3')
  await page.keyboard.press('Escape')
  await page.keyboard.type('1')
  await page.keyboard.press('Enter')
  await expectScreen(page, OWN_SCREENS[0])
  await expect(page.locator('[data-mode="presenter"]')).toBeVisible()
})

for (const id of ['lecture-1', 'lecture-2'])
  test(`the core of ${id} has 50 screens, and ends with the summary`, async ({ page }) => {
    await open(page, `#/${id}`)
    await expect(lecture.wholeVersion(page)).toHaveAttribute('aria-pressed', 'true')
    await lecture.coreVersion(page).click()
    await expect(lecture.coreVersion(page)).toHaveAttribute('aria-pressed', 'true')
    await expect(page).toHaveURL(new RegExp(`#/${id}-core$`))
    await expect(lecture.coreVersion(page)).toBeFocused()
    await lecture.start(page).click()
    await expect(lecture.screenNumber(page)).toHaveText('1')
    await page.keyboard.type('50')
    await page.keyboard.press('Enter')
    await expect(lecture.screenNumber(page)).toHaveText('50')
    await expect(page.locator('main[data-text-screen]')).toBeVisible()
    await page.keyboard.press('PageDown')
    await expect(lecture.endNote(page)).toBeVisible()
  })

test('the Teach page presents the core, with its planned length and a short link', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page, '#/teach')
  await lecture.presentCore(page).first().click()
  await expect(page).toHaveURL(/#\/lecture-1-core\/screen\//)
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await expect(speakerView.plannedMinutes(speaker)).toHaveValue('50')
  await speaker.close()
  await open(page, '#/lecture-1-core')
  await expect(lecture.coreVersion(page)).toHaveAttribute('aria-pressed', 'true')
  await lecture.share(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/#\/lecture-1-core$/)
})

test('a stop that is ticked in the core keeps its checkbox, and the whole lecture keeps its short link', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page, '#/lecture-1')
  await lecture.coreVersion(page).click()
  await lecture.optionalStops(page).first().click()
  await lecture.include(page, 'An overlap of one replica').check()
  await expect(lecture.include(page, 'An overlap of one replica')).toBeFocused()
  await lecture.wholeVersion(page).click()
  await lecture.share(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/#\/lecture-1$/)
})

test('a lecturer changes W to 1, steps to the consequence, and returns with one key', async ({ page, context }) => {
  await openAsUser(page, '#/lecture-1/screen/write-and-read-quorums/1')
  await page.keyboard.press('p')
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const mirror = speakerView.mirror(await opening)
  const headline = await plainNarration(page).textContent()
  const url = page.url()
  await expect(plainNarration(mirror)).toHaveText(headline)
  await page.keyboard.press('e')
  const settings = presenter.settings(page)
  await expect(settings.getByRole('group')).toHaveCount(3)
  await presenter.decreaseW(settings).click()
  for (const scope of [page, mirror]) {
    await expect(common.narration(scope)).toContainText(SENTENCES_WITH_W_1.write)
    await expect(presenter.settings(scope).getByRole('status')).toHaveText(['3', '1', '2'])
  }
  await expectNoViolations(page)
  await page.keyboard.press('PageDown')
  await expect(common.narration(page)).toContainText(SENTENCES_WITH_W_1.read)
  await page.keyboard.press('End')
  await expect(common.narration(page)).toContainText(SENTENCES_WITH_W_1.outcome)
  await page.keyboard.press('e')
  for (const scope of [page, mirror]) {
    await expect(plainNarration(scope)).toHaveText(headline)
    await expect(presenter.whatIf(scope)).toBeVisible()
  }
  await expect(page).toHaveURL(url)
})

test('a lecturer crashes the Mesos master from the "What if…" list and by a click', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/resource-offers/2')
  await page.keyboard.press('p')
  const headline = await plainNarration(page).textContent()
  const list = presenter.whatIfList(page)
  await presenter.whatIf(page).click()
  const sizes = await list
    .locator('h2, button, label')
    .filter({ hasText: /\S/ })
    .evaluateAll((elements) => elements.map((element) => Number.parseFloat(getComputedStyle(element).fontSize)))
  expect(sizes.length).toBeGreaterThan(8)
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(18)
  await presenter.crashMaster(list).click()
  await expect(plainNarration(page)).toContainText(lecture.masterCrashSentence)
  await presenter.backToLecture(list).click()
  await expect(plainNarration(page)).toHaveText(headline)
  await presenter.master(page).click()
  await presenter.crash(page).click()
  await expect(plainNarration(page)).toContainText(lecture.masterCrashSentence)
})

test('a page of a lecture shows its settings on request, and Esc returns to the screen', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/five-lookup-services/1')
  await page.keyboard.press('p')
  const nodes = presenter.nodeCount(page)
  await expect(nodes).toBeHidden()
  const headline = await plainNarration(page).textContent()
  await presenter.whatIf(page).click()
  await nodes.press('ArrowDown')
  await expect(plainNarration(page)).not.toHaveText(headline)
  await page.keyboard.press('Escape')
  await expect(plainNarration(page)).toHaveText(headline)
  await expect(nodes).toBeHidden()
  await expect(presenter.whatIf(page)).toBeVisible()
})

test('Page Down steps through the changed run while a dropdown has the focus', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/lookup/1')
  await page.keyboard.press('p')
  // A change could give away the answer to this screen's question.
  await expect(presenter.whatIf(page)).toBeDisabled()
  await page.keyboard.press('PageDown')
  await presenter.whatIf(page).click()
  const routing = presenter.routing(page)
  await routing.press('ArrowUp')
  await expect(routing).toHaveValue('atMostKey')
  const step = await page.locator('main').getAttribute('data-step')
  await page.keyboard.press('PageDown')
  await expect(page.locator('main')).not.toHaveAttribute('data-step', step)
  await page.keyboard.press('e')
  await expect(routing).toHaveCount(0)
})
