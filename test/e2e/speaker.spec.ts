import type { Page } from '@playwright/test'
import { EXPORT_COMMAND, exporting } from './locators/exporting.ts'
import { lecture, speakerView } from './locators/presenting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test } from './support/fixtures.ts'
import { findLayoutProblems } from './support/layoutProblems.ts'
import { expectScreen, OWN_LECTURE, openLectureFile } from './support/lectures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { expectStep } from './support/stepping.ts'

/** Presses Home until the presentation is at step 0. A window that is still loading its run ignores keys. */
async function startOver(speaker: Page, presenting: Page) {
  await expect(async () => {
    await speaker.keyboard.press('Home')
    await expect(presenting.locator('main')).toHaveAttribute('data-step', '0', { timeout: 1000 })
  }).toPass()
}

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

test('the speaker window follows the presentation window and can control it', async ({ page, context }) => {
  await context.clock.install()
  await open(page, '#/chord/chord-join-50')
  await page.keyboard.press('p')
  await page.keyboard.press('b')
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  const notes = speakerView.notes(speaker)
  const next = speakerView.next(speaker)
  const mirror = speakerView.mirror(speaker)
  const [first, second, third] = (await modelOf('chord-join-50')).keySteps
  await expect(notes).toContainText(first.definition.question)
  await expect(next).toContainText(second.claim)

  await test.step('steps in the presentation appear in the speaker window', async () => {
    await page.keyboard.press('ArrowRight')
    await expect(notes).toContainText(second.claim)
    await expect(next).toContainText(third.claim)
    await expect(plainNarration(mirror)).toHaveText(second.claim)
    const ahead = speakerView.nextMirror(speaker)
    await expect(plainNarration(ahead)).toHaveText(third.claim)
  })

  await test.step('keys in the speaker window control the presentation', async () => {
    // Move the focus into the mirror, as a newly loaded page there would.
    await mirror.locator('main').evaluate((main) => main.focus())
    await speaker.keyboard.press('ArrowRight')
    await expectStep(page, 9)
    await speaker.keyboard.press('Shift+ArrowLeft')
    await expectStep(page, 8)
    await speaker.keyboard.press('End')
    await expect(speakerView.nothingFollows(next)).toBeVisible()
    await speaker.keyboard.press('Home')
    await expectStep(page, 0)
  })

  await test.step('a hidden presentation window gets no animation frames but still steps', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true })
      window.requestAnimationFrame = () => 0
    })
    await speaker.keyboard.press('ArrowRight')
    await expect(page.locator('main')).toHaveAttribute('data-step', '7')
  })

  await test.step('after a reload, the presentation is still connected and still in key step mode', async () => {
    await page.reload()
    await expect(page.locator('[data-mode="presenter"]')).toHaveCount(1)
    await startOver(speaker, page)
    await expect(page.locator('main [aria-current="step"]')).toBeAttached()
  })

  await test.step('the speaker window is accessible and fits the screen', async () => {
    await expectNoViolations(speaker, 'speaker')
    for (const size of [
      { width: 1440, height: 900 },
      { width: 1920, height: 1080 },
      { width: 1280, height: 720 },
    ]) {
      await speaker.setViewportSize(size)
      expect(await speaker.evaluate(findLayoutProblems), `${size.width}`).toEqual([])
    }
  })

  await test.step('the clock runs', async () => {
    await speakerView.restartClock(speaker).click()
    await context.clock.fastForward('12:00')
    await expect(speaker.getByRole('timer')).toHaveText(/^12:\d\d$/)
  })

  await test.step('a closed presentation reopens at the same step', async () => {
    await speaker.keyboard.press('ArrowRight')
    await expectStep(page, 7)
    await page.close()
    const reopening = context.waitForEvent('page')
    await speakerView.reopen(speaker).click()
    const again = await reopening
    await expectStep(again, 7)
    await startOver(speaker, again)
    await again.close()
  })
})

test('in the user’s own lecture, the speaker window shows the notes, the question and the next screen', async ({
  page,
  context,
}) => {
  const [onRun, onPage] = OWN_LECTURE.sections.map(({ stops }) => stops[0].beats[0])
  await openLectureFile(page, OWN_LECTURE)
  await lecture.start(page).click()
  await expectScreen(page, 'Joining')
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  const [notes, mirror, next] = [speakerView.notes, speakerView.mirror, speakerView.nextMirror].map((of) => of(speaker))
  await expect(speakerView.onTime(speakerView.clock(speaker))).toBeVisible()
  await speakerView.plannedMinutes(speaker).fill('600')
  await speaker.keyboard.press('Enter')
  await expectScreen(mirror, 'Joining')
  await expectScreen(next, 'Before the join')

  await speaker.keyboard.press('ArrowRight')
  await expect(notes).toContainText(onRun.question)
  await expect(notes).toContainText(onRun.notes)
  await expectScreen(mirror, 'Before the join')
  await expectScreen(next, 'Still before the join')
  await expect(speakerView.minutesAhead(speakerView.clock(speaker))).toBeVisible()

  for (const [shown, following] of [
    ['Still before the join', 'After the join'],
    ['After the join', 'Node 50 has crashed'],
    ['Node 50 has crashed', 'Costs'],
    ['Costs', 'First page screen'],
    ['First page screen', 'Second page screen'],
  ]) {
    await speaker.keyboard.press('ArrowRight')
    await expectScreen(mirror, shown)
    await expectScreen(next, following)
  }
  await expect(notes).toContainText(onPage.notes)
  await speaker.keyboard.type('29')
  await expect(speaker.getByRole('status').filter({ hasText: '29' })).toBeVisible()
  await speaker.keyboard.press('Backspace')
  await speaker.keyboard.press('Enter')
  await expectScreen(page, 'Before the join')
  await speaker.keyboard.press('r')
  await expect(speakerView.qrDialog(page)).toBeVisible()
  await speaker.close()
})

test('the steps visited during an export are not broadcast to the speaker window', async ({ page, context }) => {
  await open(page, '#/chord/chord-join-50/10')
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await expect(speaker.locator('main')).toHaveAttribute('data-ready', 'true')
  const shownCursors = await speaker.evaluateHandle(() => {
    const cursors: number[] = []
    const channel = new BroadcastChannel('clusterscope.speaker')
    channel.onmessage = ({ data }) => data.kind === 'shown' && cursors.push(data.shown.cursor)
    return cursors
  })
  await page.keyboard.press('/')
  await page.getByRole('combobox').fill(EXPORT_COMMAND)
  await page.keyboard.press('Enter')
  const download = page.waitForEvent('download')
  await exporting.gif(page).click()
  await download
  await page.keyboard.press('Escape')
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => shownCursors.evaluate((cursors) => [...new Set(cursors)])).toEqual([10, 11])
  await speaker.close()
})
