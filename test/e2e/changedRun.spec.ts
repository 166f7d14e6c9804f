import { common } from './locators/common.ts'
import { actions } from './locators/manualActions.ts'
import { outcome } from './locators/outcome.ts'
import { lecture, presenter, speakerView } from './locators/presenting.ts'
import { expect, test, waitUntilReady } from './support/fixtures.ts'
import { expectScreen, openLectureFile } from './support/lectures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { lastStep } from './support/stepping.ts'

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

const written = (at: string, name: string) => ({
  at,
  claim: `Written headline ${name}`,
  question: `Written question ${name}?`,
  notes: `Written notes ${name}.`,
})

/** Presents the first screen of a lecture with one stop, and returns the notes of its speaker view. */
async function present(page, stop) {
  const sections = [{ title: 'Section', stops: [{ title: 'Stop', ...stop }] }]
  await openLectureFile(page, { schema: 'clusterscope-lecture/1', title: 'Changes', sections })
  await lecture.start(page).click()
  await expectScreen(page, 'Section')
  await page.keyboard.press('ArrowRight')
  await expectScreen(page, stop.beats[0].claim)
  const opening = page.context().waitForEvent('page')
  await page.keyboard.press('s')
  const notes = speakerView.notes(await opening)
  await expect(notes).toContainText(stop.beats[0].notes)
  await expect(page.getByText(stop.beats[0].question)).toBeVisible()
  return notes
}

async function crashNode20(page) {
  await page.locator('[data-stage] [data-node="20"]').first().click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(page.locator('[data-branch="1"]').first()).toBeAttached()
}

test('after a crash, a lecture and its speaker view show no written text', async ({ page }) => {
  const beats = [written('start', 'A'), written('adopt(44, 50)', 'B'), written('end', 'C')]
  const notes = await present(page, { scenario: 'chord-join-50', beats })
  await crashNode20(page)
  const main = page.locator('main')
  const last = String(await lastStep(page))
  for (;;) {
    await expect(page.getByText(/Written (headline|question)/)).toHaveCount(0)
    await expect(notes).not.toContainText('Written')
    const step = await main.getAttribute('data-step')
    if (step === last) break
    await page.keyboard.press('ArrowRight')
    await expect(main).not.toHaveAttribute('data-step', step)
  }
})

test('Esc closes the outcome’s dialog first, and only then discards the what-if', async ({ page }) => {
  await present(page, { scenario: 'chord-join-50', beats: [written('start', 'A'), written('end', 'B')] })
  await crashNode20(page)
  await presenter.whatIf(page).click()
  await page.keyboard.press('End')
  await outcome.openTable(page).click()
  await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(presenter.whatIfList(page)).toBeVisible()
  await expect(outcome.openTable(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await expectScreen(page, 'Written headline A')
})

test('after a change to a page’s settings, a lecture shows no written text', async ({ page }) => {
  const notes = await present(page, { page: 'chord/directory', beats: [written('keys/32/1/14/0/+50-15', 'A')] })
  await page.keyboard.press('Escape')
  await actions.addNode(page).click()
  await expect(page.getByText(/Written (headline|question)/)).toHaveCount(0)
  await expect(notes).not.toContainText('Written')
})

test('an embed of a changed run shows no written headline after the change', async ({ page }) => {
  const claims = (await modelOf('chord-join-50')).keySteps.map(({ claim }) => claim)
  await page.goto('./#/chord/chord-join-50/0/x/key-steps')
  await waitUntilReady(page)
  await crashNode20(page)
  const last = String(await lastStep(page))
  await expect(page).not.toHaveURL(/\/0\/x/)
  await page.goto(`./?embed${new URL(page.url()).hash}`)
  const main = page.locator('main[data-ready="true"]')
  await expect(main).toHaveAttribute('data-steps', last)
  await expect(main).not.toHaveAttribute('data-step', last)
  for (let step = await main.getAttribute('data-step'); step !== last;) {
    await common.stepForward(page).click()
    await expect(main).not.toHaveAttribute('data-step', step)
    step = await main.getAttribute('data-step')
    expect(claims).not.toContain(await plainNarration(page).textContent())
  }
})
