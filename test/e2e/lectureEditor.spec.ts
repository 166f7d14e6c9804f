import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { LECTURE_SCHEMA_VERSION } from '../../src/engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../src/engine/lecture/lectureSchema.ts'
import { chord, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { exporting } from './locators/exporting.ts'
import { editor } from './locators/lectureEditor.ts'
import { keySteps, lecture } from './locators/presenting.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test } from './support/fixtures.ts'
import { chooseByKeyboard } from './support/keyboard.ts'
import { plainNarration } from './support/model.ts'
import { allowFullScreen, newReturningVisitorContext } from './support/reusedPage.ts'
import { lastStep } from './support/stepping.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({
  fresh: true,
  actionTimeout: 120_000,
  viewport: { width: 1440, height: 900 },
  contextOptions: { reducedMotion: 'reduce' },
})

const HEADLINE = 'My ring has <b>four</b> nodes & a finger table.'
const MAX_TAB_PRESSES = 120

/** One way to operate the controls. */
interface Input {
  press(control: Locator): Promise<void>
  choose(item: Locator): Promise<void>
  type(field: Locator, text: string): Promise<void>
}

const mouse: Input = {
  press: (control) => control.click(),
  choose: (item) => item.click(),
  type: (field, text) => field.fill(text),
}

async function tabTo(control: Locator) {
  await expect(control).toBeVisible()
  for (let i = 0; i < MAX_TAB_PRESSES; i++) {
    const key = await control.evaluate((element) => {
      const position = document.activeElement.compareDocumentPosition(element)
      return position === 0 ? undefined : position & Node.DOCUMENT_POSITION_PRECEDING ? 'Shift+Tab' : 'Tab'
    })
    if (key === undefined) break
    await control.page().keyboard.press(key)
  }
  await expect(control).toBeFocused()
}

const keyboard: Input = {
  async press(control) {
    await tabTo(control)
    await control.page().keyboard.press('Enter')
  },
  choose: (item) => chooseByKeyboard(item.page(), item),
  async type(field, text) {
    await tabTo(field)
    await field.page().keyboard.press('ControlOrMeta+a')
    await field.page().keyboard.type(text)
  },
}

async function download(page: Page, start: () => Promise<void>): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), start()])
  return readFile(await file.path())
}

const savedLecture = async (page: Page) => JSON.parse(String(await download(page, () => editor.save(page).click())))

async function openLectureFile(page: Page, content: string | Buffer, input = mouse) {
  await input.press(teachPage.open(page))
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), input.press(editor.openFileItem(page))])
  await chooser.setFiles({ name: 'week.json', mimeType: 'application/json', buffer: Buffer.from(content) })
}

const keyStep = (at: string, claim: string, check = []) => ({ at, claim, check })
const stop = (title: string, ...beats) => ({ title, scenario: 'chord-join-50', beats })
const SAMPLE = {
  schema: LECTURE_SCHEMA_VERSION,
  title: 'Sample',
  sections: [
    {
      title: 'One',
      stops: [stop('Alpha', keyStep('start', 'First'), keyStep('end', 'Last')), stop('Beta', keyStep('end', 'B'))],
    },
    { title: 'Two', stops: [stop('Gamma', keyStep('end', 'Wrong', [{ path: 'nodes.50.successor', equals: 4 }]))] },
  ],
}

async function openSample(page: Page) {
  await page.goto('./#/editor')
  await openLectureFile(page, JSON.stringify(SAMPLE))
  await expect(editor.lectureTitle(page)).toHaveValue(SAMPLE.title)
}

for (const [name, input] of Object.entries({ mouse, keyboard })) {
  test(`with the ${name}, a user builds a lecture, saves it, and presents and exports it elsewhere`, async ({
    page,
    browser,
  }) => {
    await page.goto('./')
    await input.press(teachPage.open(page))
    await input.press(editor.newLectureItem(page))
    await input.type(editor.lectureTitle(page), 'Week 5')

    await test.step('add a built-in page and a built-in scenario', async () => {
      for (const search of ['tiers/deluge', 'chord-fingers-80']) {
        await input.press(editor.add(page))
        await input.choose(editor.addStopItem(page))
        await input.type(editor.stopSearch(page), search)
        await input.press(editor.stopChoices(page).getByRole('button').first())
        await expect(editor.add(page)).toBeFocused()
      }
    })

    await test.step('add a step of an edited ring, and change its headline', async () => {
      await input.press(editor.chooseStep(page))
      await expect(editor.openedRun(page)).toBeVisible()
      await input.press(common.settings(page))
      await input.type(chord.nodeList(page), '8, 40, 80, 100')
      await page.keyboard.press('Enter')
      await expect(dht.node(page, 100)).toBeVisible()
      await page.keyboard.press('Escape')
      const narration = await plainNarration(page).textContent()
      await input.press(editor.addThisStep(page))
      await expect(editor.keySteps(page)).toContainText([narration])
      await expect(dht.node(editor.preview(page), 100)).toBeVisible()
      await expect(editor.headline(page)).toBeFocused()
      await expect(editor.checks(page).first()).toBeChecked()
      await input.type(editor.headline(page), HEADLINE)
      await expect(plainNarration(editor.preview(page))).toHaveText(HEADLINE)
    })

    const file = await download(page, () => input.press(editor.save(page)))
    const { stops } = JSON.parse(String(file)).sections[0]
    expect(stops).toMatchObject([
      { page: 'tiers/deluge' },
      { scenario: 'chord-fingers-80' },
      { scenario: { lab: 'chord' } },
    ])
    const headlines: string[] = stops.flatMap(({ beats }) => beats.map(({ claim }) => claim))

    const profile = await newReturningVisitorContext(browser)
    const other = await profile.newPage()
    await other.goto('./')
    await openLectureFile(other, file, input)
    await expect(editor.lectureTitle(other)).toBeVisible()

    await test.step('present to the end with one key', async () => {
      await input.press(editor.present(other))
      await expect(other.locator('[data-mode="presenter"]').first()).toBeAttached()
      const withoutMarkup = (text: string) => text.replace(/[*[\]]/g, '')
      for (const headline of headlines) {
        await other.keyboard.press('ArrowRight')
        await expect
          .poll(async () => withoutMarkup(await plainNarration(other).textContent()))
          .toBe(withoutMarkup(headline))
      }
      await expect(dht.node(other, 100)).toBeVisible()
      await other.keyboard.press('ArrowRight')
      await expect(lecture.endNote(other)).toBeVisible()
      await other.keyboard.press('Escape')
      await expect(editor.headline(other)).toHaveValue(HEADLINE)
    })

    await test.step('export one slide for each screen', async () => {
      await input.press(editor.exportSlides(other))
      const parts = unzipSync(await download(other, () => input.press(exporting.slides(other))))
      const slideCount = headlines.length + 1
      expect(Object.keys(parts).filter((part) => /^ppt\/slides\/slide\d+\.xml$/.test(part))).toHaveLength(slideCount)
      expect(strFromU8(parts[`ppt/slides/slide${slideCount}.xml`])).toContain('&lt;b&gt;four&lt;/b&gt;')
    })
    await profile.close()
  })
}

test('stops move by dragging and by keyboard, and the draft survives Undo and a reload', async ({ page }) => {
  await openSample(page)
  await editor.stopHandle(page, 'Alpha').dragTo(editor.row(page, 'Gamma'), { targetPosition: { x: 20, y: 55 } })
  await expect(editor.outline(page)).toHaveText(['One', 'Beta', 'Two', 'Gamma', 'Alpha'])
  await editor.stopHandle(page, 'Alpha').focus()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await expect(editor.outline(page)).toHaveText(['One', 'Beta', 'Alpha', 'Two', 'Gamma'])
  await expect(editor.stopHandle(page, 'Alpha')).toBeFocused()

  await editor.keySteps(page).last().click()
  await editor.moveKeyStepUp(page).click()
  await expect(plainNarration(editor.preview(page))).toHaveText('Last')
  await expect(keySteps.position(editor.preview(page), 1, 2)).toBeVisible()
  await editor.pseudocodeSwitch(page).click()
  await expect(editor.preview(page).locator('[data-listing]')).toBeVisible()
  await editor.headline(page).fill('Changed')
  await editor.highlight(page).click()
  await editor.include(page, 'Alpha').uncheck()
  await editor.removeStop(page).click()
  await page.keyboard.press('ControlOrMeta+z')

  await page.reload()
  expect((await savedLecture(page)).sections[0].stops[1]).toMatchObject({
    optional: true,
    beats: [{ claim: '*Changed*', show: { pseudocode: true } }, { claim: 'First' }],
  })
  await editor.row(page, 'Alpha').click()
  await editor.reset(page).click()
  await expect(editor.headline(page)).toHaveValue('Last')
})

test('a failing check shows a warning, and unticking it projects the headline', async ({ page }) => {
  await openSample(page)
  await editor.row(page, 'Gamma').click()
  await expect(editor.checkWarning(page)).toBeVisible()
  await expect(dht.node(editor.preview(page), 50)).toBeVisible()
  await expect(plainNarration(editor.preview(page))).not.toHaveText('Wrong')
  await expectNoViolations(page, 'the editor')
  await editor.checks(page).first().uncheck()
  await expect(editor.checkWarning(page)).toBeHidden()
  await expect(plainNarration(editor.preview(page))).toHaveText('Wrong')
})

test('the Share menu adds a step of a branch and the settings of a page', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/4')
  await dht.node(page, 58).click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(common.anyBranchMenu(page)).toBeVisible()
  await lastStep(page)
  for (const route of [undefined, '#/tiers/deluge']) {
    if (route !== undefined) {
      await open(page, route)
      // The run stays on screen until the page has loaded.
      await expect(page.locator(`main[data-page="${route.slice(2)}"][data-ready]`)).toBeVisible()
    }
    await expect(editor.openEditor(page)).toBeHidden()
    await common.shareMenu(page).click()
    if (await page.locator('main[data-lab]').isVisible()) await editor.addToLectureItem(page).click()
    await editor.addStepItem(page).click()
    await expect(editor.openEditor(page)).toBeVisible()
  }
  await editor.openEditor(page).click()
  const [branch, labPage] = (await savedLecture(page)).sections[0].stops
  expect(branch.scenario.actions.at(-1)).toMatchObject({ do: 'crash', node: 58 })
  expect(branch.beats[0].check).toContainEqual({ path: 'nodes.58.alive', equals: false })
  expect(branch.title).toMatch(editor.titleOfCrashedRun(58))
  await expect(editor.row(page, branch.title).locator('svg').first()).toBeVisible()
  expect(labPage.page).toBe('tiers/deluge')
  await editor.row(page, branch.title).click()
  await expect(plainNarration(editor.preview(page))).toHaveText(branch.beats[0].claim.replaceAll('*', ''))
})

test('a bad or oversized file changes nothing, and another lecture keeps the draft', async ({ page }) => {
  await openSample(page)
  await editor.lectureTitle(page).fill('Mine')
  await openLectureFile(page, JSON.stringify(SAMPLE).replace('"Wrong"', '7'))
  await expect(common.errorNotices(page)).toContainText('sections[1].stops[0].beats[0].claim')
  await openLectureFile(page, JSON.stringify({ ...SAMPLE, title: 'x'.repeat(LECTURE_LIMITS.characters) }))
  await expect(common.errorNotices(page)).toContainText('5.0')
  await page.goBack()
  await expect(editor.lectureTitle(page)).toHaveValue('Mine')

  await page.goto('./#/lecture-1')
  await editor.editButton(page).click()
  await expect(editor.lectureTitle(page)).not.toHaveValue('Mine')
  await teachPage.open(page).click()
  await teachPage.edit(teachPage.draft(page, 'Mine')).click()
  await expect(editor.outline(page)).toHaveText(['One', 'Alpha', 'Beta', 'Two', 'Gamma'])
})

test('pasted text that is too long is kept and marked, and must be shortened before saving', async ({ page }) => {
  const [notes, question] = ['note '.repeat(600), 'why? '.repeat(60)]
  await openSample(page)
  await editor.notes(page).fill(notes)
  await editor.question(page).fill(question)
  await page.reload()
  await expect(editor.notes(page)).toHaveValue(notes)
  await expect(editor.question(page)).toHaveValue(question)
  await expect(editor.tooLongNotes(page)).toHaveText([/300/, /3,000/])
  await editor.save(page).click()
  await expect(common.errorNotices(page)).toContainText('3,000')
  await editor.notes(page).fill('Short')
  await editor.question(page).fill('Why?')
  expect((await savedLecture(page)).sections[0].stops[0].beats[0]).toMatchObject({ notes: 'Short', question: 'Why?' })
})

test('a shared link opens the lecture, and a second tab follows the edits', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openSample(page)
  await editor.shareLink(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  const tab = await context.newPage()
  await tab.goto('./#/editor')
  await editor.lectureTitle(tab).fill('From the other tab')
  await expect(editor.lectureTitle(page)).toHaveValue('From the other tab')
  await tab.goto(link)
  await expect(tab.getByRole('heading', { level: 1 })).toHaveText(SAMPLE.title)
})

test('the last typed character survives a reload that follows it at once', async ({ page }) => {
  await openSample(page)
  await editor.lectureTitle(page).clear()
  await page.keyboard.type('Typed quickly')
  await page.reload()
  await expect(editor.lectureTitle(page)).toHaveValue('Typed quickly')
})

test('presenting a draft uses full screen, and the end of full screen returns to the editor', async ({ page }) => {
  await allowFullScreen(page)
  await openSample(page)
  await editor.present(page).click()
  await page.waitForFunction(() => document.fullscreenElement !== null)
  await expect(lecture.sectionTitle(page)).toHaveText('One')
  await page.evaluate(() => document.exitFullscreen())
  await expect(editor.lectureTitle(page)).toHaveValue(SAMPLE.title)
})

test('a section ticks all its stops, and the notice about a removal offers Undo until the next edit', async ({
  page,
}) => {
  await openSample(page)
  await editor.includeSection(page, 'One').uncheck()
  await expect(editor.include(page, 'Beta')).not.toBeChecked()
  await expect(editor.include(page, 'Gamma')).toBeChecked()
  await editor.include(page, 'Alpha').check()
  await expect(editor.includeSection(page, 'One')).toBeChecked({ indeterminate: true })
  await editor.includeSection(page, 'One').click()
  await expect(editor.include(page, 'Beta')).toBeChecked()

  await editor.removeStop(page).click()
  await expect(common.infoNotices(page)).toContainText('Alpha')
  await editor.undo(common.infoNotices(page)).click()
  await expect(editor.row(page, 'Alpha')).toBeVisible()
  await editor.removeStop(page).click()
  await editor.lectureTitle(page).fill('Changed')
  await expect(common.infoNotices(page)).toBeHidden()
})

test('editing a lecture again offers the changed draft, even if it was renamed', async ({ page }) => {
  await page.goto('./#/lecture-1')
  await editor.editButton(page).click()
  await expect(editor.lectureTitle(page)).toBeVisible()
  await expect(editor.continueEarlierDraft(page)).toBeHidden()
  await editor.lectureTitle(page).fill('Mine')
  await page.goto('./#/lecture-1')
  await editor.editButton(page).click()
  await expect(editor.lectureTitle(page)).not.toHaveValue('Mine')
  await editor.continueEarlierDraft(page).click()
  await expect(editor.lectureTitle(page)).toHaveValue('Mine')
})

const LOOP = "export default { nodes: ['A', 'B'], init: () => ({}), onStart() { for (;;) {} }, onMessage() {} }"

for (const [name, lab, config, cause] of [
  ['a million nodes', 'chord', { bits: 30, nodes: { count: 1_000_000 } }, /1,000,000\D+100,000/],
  ['100,000 nodes', 'chord', { bits: 30, nodes: { count: 100_000 } }, /100,000\D+10,000/],
  ['an infinite loop', 'custom', { source: LOOP }, /node A\b.*onStart/],
] as const) {
  test(`the form and the preview say why a stop with ${name} does not run`, async ({ page }) => {
    const scenario = { schema: 'clusterscope/1', lab, title: 'Run', config, actions: [] }
    const stops = [{ ...stop('Alpha', keyStep('end', 'Last')), scenario }]
    await page.goto('./#/editor')
    await openLectureFile(page, JSON.stringify({ ...SAMPLE, sections: [{ title: 'One', stops }] }))
    await expect(page.getByText(cause)).toBeVisible()
    await expect(editor.preview(page).getByText(cause).first()).toBeVisible()
  })
}

test('a repeated field gets a warning, which the next file dismisses', async ({ page }) => {
  await open(page, '')
  await openLectureFile(page, JSON.stringify(SAMPLE).replace('"claim"', '"claim":"Lost","claim"'))
  const warning = page.getByText('sections[0].stops[0].beats[0].claim')
  await expect(editor.lectureTitle(page)).toHaveValue(SAMPLE.title)
  await expect(warning.first()).toBeVisible()
  await openLectureFile(page, JSON.stringify(SAMPLE))
  await expect(warning).toHaveCount(0)
})
