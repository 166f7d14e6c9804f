import type { Locator, Page } from '@playwright/test'
import { isLiveSystemPage } from '../../src/engine/lecture/lecture.ts'
import { stripHeadlineMarkup } from '../../src/narration/story/keyStepClaims.ts'
import { CHAPTER_IDS, publicLecture } from '../support/lectures.ts'
import { common } from './locators/common.ts'
import { challenge } from './locators/exercises.ts'
import { exporting } from './locators/exporting.ts'
import { home } from './locators/home.ts'
import { live } from './locators/live.ts'
import { mesos } from './locators/mesos.ts'
import { lecture, speakerView } from './locators/presenting.ts'
import { question, study, task } from './locators/study.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { downloadExport } from './support/downloadExport.ts'
import { findCollisions } from './support/findCollisions.ts'
import { findHiddenContent } from './support/findHiddenContent.ts'
import { delayRequests, expect, open, openAsUser, test, waitForPaint, waitUntilReady } from './support/fixtures.ts'
import { expectScreen, openLectureFile } from './support/lectures.ts'
import { withoutPainting } from './support/painting.ts'
import { createQuestionShiftFinder } from './support/questionShifts.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const VIEWPORTS = {
  laptop: { width: 1366, height: 768 },
  phone: { width: 390, height: 844 },
}

const stopsOf = async (id: string) => (await publicLecture(id)).sections.flatMap(({ stops }) => stops)
const expectPosition = (page: Page, position: string) =>
  expect(study.footer(page)).toHaveAttribute('data-study-screen', position)
const expectHeadline = (page: Page, claim: string) =>
  expect(page.locator('main [data-testid="narration"] + p')).toHaveText(stripHeadlineMarkup(claim))

/** The footer lies over the page, so a control behind it would still count as in the viewport. */
async function expectAboveFooter(page: Page, controls: Locator) {
  await expect(async () => {
    const footer = await study.footer(page).boundingBox()
    for (const control of await controls.all()) {
      const { y, height } = await control.boundingBox()
      expect(y).toBeGreaterThanOrEqual(0)
      expect(y + height).toBeLessThanOrEqual(footer.y)
    }
  }).toPass()
}

/** Collects each text of the narration's live region, which a screen reader would speak. */
const recordSpokenSentences = (page: Page) =>
  page.evaluateHandle(() => {
    const read = () => document.querySelector('main [data-testid="narration"] + p')?.textContent
    const seen = [read()]
    const observer = new MutationObserver(() => read() === seen.at(-1) || seen.push(read()))
    observer.observe(document.body, { subtree: true, childList: true, characterData: true })
    return seen
  })

async function showSolution(page: Page) {
  const panel = task.panel(page)
  await expect(task.tryAgain(panel)).toBeVisible()
  await expectAboveFooter(page, task.tryAgain(panel).or(task.hint(panel)))
  const distanceToInstruction = await panel.evaluate((element) => {
    const [goals, instruction] = ['ul:has(> [data-met])', '[data-instruction]'].map((part) =>
      element.querySelector(part),
    )
    return instruction ? instruction.getBoundingClientRect().top - goals.getBoundingClientRect().bottom : 0
  })
  expect(Math.abs(distanceToInstruction)).toBeLessThan(20)
  while (await task.showSolution(panel).isHidden()) await task.hint(panel).press('Enter')
  await expect(task.solved(panel)).toBeHidden()
  await task.showSolution(panel).press('Enter')
  await expect(task.solved(panel)).toBeVisible()
  await expectAboveFooter(page, task.tryAgain(panel))
}

for (const [device, viewport] of Object.entries(VIEWPORTS)) {
  test(`on a ${device}, a wrong answer and a missed goal are explained, and a reload keeps the position`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    const [asked, dropTask] = (await stopsOf('chapter-quorums')).slice(4, 6).map(({ beats }) => beats[0])
    await open(page, '#/chapter-quorums/study/5')
    await expect(question.choices(page)).toHaveText(asked.choices.map(({ text }) => text))
    await expect(study.reveal(study.footer(page))).toBeVisible()
    await question.choices(page).first().click()
    await expect(study.reveal(study.footer(page))).toBeHidden()
    await expect(question.choices(page).first()).toContainText(asked.choices[0].explanation)
    await expectNoViolations(page, 'an answered question')
    await page.reload()
    await expectPosition(page, '5.1')
    await expect(question.choices(page).first()).toHaveAttribute('data-verdict', 'wrong')

    await study.next(study.footer(page)).click()
    const panel = task.panel(page)
    const drop = async (replica: string) => {
      await challenge.messageBetween(panel, 'alice', replica).click()
      await common.dropItem(page).click()
    }
    await drop('N2')
    await expect(panel).toContainText(dropTask.task.goals[1].misses[0].says)
    await expect(task.metGoals(panel)).toHaveCount(1)
    await expectNoViolations(page, 'a missed goal')
    await task.tryAgain(panel).click()
    await expect(task.metGoals(panel)).toHaveCount(0)
    await drop('N1')
    await expect(task.solved(panel)).toHaveText(dropTask.task.success)
    await expect(study.footer(page)).toBeInViewport({ ratio: 1 })

    await open(page, '#/')
    await open(page, '#/chapter-quorums/study')
    await expectPosition(page, '6.0')

    await open(page, '#/chapter-quorums')
    await expect(study.mistakes(page)).toHaveCount(1)
    await expect(study.mistakes(page)).toContainText(asked.choices.find(({ correct }) => correct).explanation)
    await expectNoViolations(page, 'the review of mistakes')
    await study.mistakes(page).getByRole('button').click()
    await expectPosition(page, '5.0')
  })
}

for (const [device, viewport] of Object.entries(VIEWPORTS)) {
  for (const id of CHAPTER_IDS) {
    test(`on a ${device}, ${id} can be studied by keyboard, each task is solved, and nothing collides or is hidden`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport)
      const collisions: string[] = []
      const stops = await stopsOf(id)
      await open(page, `#/${id}/study`)
      const spoken = await recordSpokenSentences(page)
      let spokenCount = 1
      const findShifts = createQuestionShiftFinder(page)
      await withoutPainting(page, async () => {
        for (const [i, stop] of stops.entries()) {
          for (const [j, keyStep] of stop.beats.entries()) {
            await expectPosition(page, `${i + 1}.${j}`)
            await expect(page).toHaveURL(new RegExp(`#/${id}/study/${stop.id}${j ? `/${j + 1}` : ''}$`))
            if (stop.practice) await expect(page.locator(`[data-problem^="${stop.practice}/"]`)).toBeVisible()
            else await expectHeadline(page, keyStep.claim)
            for (const sentence of (await spoken.jsonValue()).slice(spokenCount).filter(Boolean))
              expect(sentence, 'a screen reader speaks only the headline').toBe(stripHeadlineMarkup(keyStep.claim))
            for (const item of keyStep.body?.list ?? [])
              await expect(page.getByText(item.replaceAll('*', ''))).toBeVisible()
            // A live system and a random problem look different in each run.
            if (!stop.practice && !isLiveSystemPage(stop.page)) {
              await waitUntilReady(page)
              collisions.push(...(await findCollisions(page, `stop ${i + 1}, screen ${j + 1}`)))
            }
            if (device === 'laptop') collisions.push(...(await findShifts(stop, j)))
            if (device === 'phone') {
              await waitUntilReady(page)
              if (keyStep.kind === 'answer' && stop.beats[j - 1]?.kind === 'question')
                await expectAboveFooter(page, question.explanations(page).last())
              collisions.push(...(await findHiddenContent(page, `stop ${i + 1}, screen ${j + 1}`)))
            }
            if (stop.page === 'mesos/live') await expectAboveFooter(page, study.liveSettings(page))
            if (keyStep.task) await showSolution(page)
            spokenCount = (await spoken.jsonValue()).length
            if (keyStep.choices) await question.choices(page).getByRole('button').first().press('Enter')
            else await study.next(study.footer(page)).press('Enter')
          }
        }
      })
      // The practice problem was skipped, and so were the goals of a live system without tasks.
      const skipped = stops.filter(
        ({ practice, page, beats }) => practice || (isLiveSystemPage(page) && !beats.some(({ task }) => task)),
      )
      await expect(study.result(page, stops.length - skipped.length, stops.length)).toBeVisible()
      await expect(study.finishedTick(page)).toHaveCount(stops.length - skipped.length)
      expect(collisions).toEqual([])
      await study.suggestion(page).press('Enter')
      // The chapter continues at its last stop if that is still open, or else at the first skipped stop.
      const next = skipped.find((stop) => stop === stops.at(-1)) ?? skipped[0]
      await expect(page).toHaveURL(new RegExp(`#/${id}/study/${next.id}$`))
    })
  }
}

test('a problem that loads late does not take the focus from Skip', async ({ page }) => {
  await open(page, '#/chapter-quorums/study/summary')
  const release = await delayRequests(page, /PracticePage.*\.js/)
  await study.next(study.footer(page)).press('Enter')
  await expect(page).toHaveURL(/practice$/)
  release()
  await expect(page.locator('[data-problem]')).toBeVisible()
  await waitForPaint(page)
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/a-live-system$/)
})

test('a live system is finished when its goals are met, and the home page makes the same suggestion', async ({
  page,
}) => {
  const { length } = await stopsOf('chapter-quorums')
  await open(page, '#/chapter-quorums/study/a-live-system')
  await study.next(study.footer(page)).click()
  await expect(study.result(page, 0, length)).toBeVisible()
  await open(page, '#/chapter-quorums/study/a-live-system')
  await live.writeQuorum(page).fill('2')
  await live.readQuorum(page).fill('4')
  await expect(page.locator('[data-goal=met]')).toHaveCount(3)
  await study.next(study.footer(page)).click()
  await expect(study.result(page, 1, length)).toBeVisible()
  const suggestion = await study.suggestion(page).innerText()
  await open(page, '#/')
  await expect(page.locator('[data-primary-action]')).toHaveText(suggestion)
})

test('after a chapter, a lesson that is loaded in the same tab opens at its first key step', async ({ page }) => {
  await open(page, '#/chapter-quorums/study/5')
  await expectPosition(page, '5.0')
  await page.goto('about:blank')
  await page.goto('#/quorum/quorum-sloppy')
  await waitUntilReady(page)
  await page.keyboard.press('ArrowRight')
  // In All messages mode, the key would lead to step 1.
  await expect(page.locator('main')).toHaveAttribute('data-step', '9')
})

test('a question stays while the student tries other settings', async ({ page }) => {
  const [first, asked] = (await stopsOf('chapter-mesos'))[10].beats
  await open(page, '#/chapter-mesos/study/11')
  await expectHeadline(page, first.claim)
  await page.keyboard.press('ArrowRight')
  await mesos.hadoopTaskCpus(page).getByRole('button').last().click()
  await expect(page).toHaveURL(/hadoop=2x2/)
  await expectHeadline(page, asked.claim)
  await expect(question.choices(page)).toHaveCount(asked.choices.length)
})

test('the route of a Chord lookup stays whole after two timeouts in a row', async ({ page }) => {
  await open(page, '#/chapter-chord/study/18')
  await showSolution(page)
  await expect(page.locator('[data-hop]')).toHaveCount(2)
})

test('a student edits map and reduce in a task, and sees errors, wrong results and the solution', async ({ page }) => {
  await open(page, '#/chapter-mapreduce/study/10')
  const panel = task.panel(page)
  const run = async (name: string, code: string) => {
    await task.code(panel, name).fill(code)
    await task.runFunctions(panel).click()
  }
  await run('map', '(file, line) => emit(word, file)')
  await expect(task.errorInMap(panel)).toBeVisible()
  await run('map', "(file, line) => { for (const word of line.split(' ')) emit(word, file) }")
  await expect(task.stillAddsFeedback(panel)).toBeVisible()
  await expect(task.metGoals(panel)).toHaveCount(0)
  await expectNoViolations(page, 'a task with code')
  await run('reduce', '(key, values) => { emit(key, values) }')
  await expect(task.solved(panel)).toBeVisible()
  await task.tryAgain(panel).click()
  await expect(task.code(panel, 'map')).toContainText('emit(word, 1)')
})

test('a click on a cell of the risk chart tries its settings, and the solution reveals every cell', async ({
  page,
}) => {
  await open(page, '#/chapter-hdfs/study/16')
  for (const position of ['16.0', '16.1']) {
    await expectPosition(page, position)
    await study.next(study.footer(page)).click()
  }
  await task.riskCell(page, '3 weekly').click()
  await expect(task.riskCell(page, '3 weekly')).toHaveText('5%')
  await expect(task.riskCell(page, '2 automatic')).toHaveText('?')
  await task.riskCell(page, '3 daily').click()
  await expect(task.solved(task.panel(page))).toBeVisible()
  await expect(task.riskCell(page, '2 automatic')).toHaveText('4%')
})

test('a task offers no crash of a machine that it is not about', async ({ page }) => {
  await open(page, '#/chapter-hdfs/study/17')
  await task.machine(page, 'client').click({ position: { x: 20, y: 10 }, button: 'right' })
  await expect(page.getByRole('menuitem')).toBeDisabled()
  await page.keyboard.press('Escape')
  await task.machine(page, 'namenode').click({ position: { x: 20, y: 10 } })
  await task.cutPower(page).click()
  await expect(task.solved(task.panel(page))).toBeVisible()
})

test('a task’s slider can be dragged in one motion, and the goals follow it', async ({ page }) => {
  await open(page, '#/chapter-hdfs/study/15')
  await expectPosition(page, '15.0')
  await page.keyboard.press('ArrowRight')
  await expectPosition(page, '15.1')
  await page.keyboard.press('ArrowRight')
  await expectPosition(page, '15.2')
  const panel = task.panel(page)
  const { x, y, width, height } = await panel.getByRole('slider').boundingBox()
  await page.mouse.move(x + width - 10, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 4 })
  await expect(task.solved(panel)).toBeVisible()
  expect((await panel.getByRole('slider').boundingBox()).y).toBe(y)
  await page.mouse.move(x + 10, y + height / 2, { steps: 4 })
  await expect(task.solved(panel)).toBeHidden()
  await expect(task.metGoals(panel)).toHaveCount(1)
  await page.mouse.up()
  await page.keyboard.press('ArrowRight')
  await expect(panel.getByRole('slider')).toHaveValue('1')
})

test('a screen opens in the lab with all controls, and Back and Forward switch between the two', async ({ page }) => {
  const timeline = page.locator('[data-part="timeline"]')
  await open(page, '#/chapter-chord/study/shortcuts/2')
  await expect(timeline).toBeHidden()
  await study.openInLab(page).click()
  await expect(timeline).toBeVisible()
  await page.goBack()
  await expectPosition(page, '6.1')
  await expect(study.backToChapter(page)).toBeHidden()
  await page.goForward()
  await expect(timeline).toBeVisible()
  await page.goBack()
  await study.openInLab(page).click()
  await study.backToChapter(page).click()
  await expectPosition(page, '6.1')
})

test('each kind of screen keeps its text after a reload and in a new tab, and a change survives a reload', async ({
  page,
  context,
}) => {
  const stops = await stopsOf('chapter-chord')
  for (const number of [3, 5]) {
    const { claim } = stops[number - 1].beats[1]
    await open(page, `#/chapter-chord/study/${number}`)
    await expectPosition(page, `${number}.0`)
    await page.keyboard.press('ArrowRight')
    await expect(page).toHaveURL(new RegExp(`/study/${stops[number - 1].id}/2$`))
    await page.reload()
    await expectHeadline(page, claim)
    const newTab = await context.newPage()
    await newTab.goto(page.url())
    await expectHeadline(newTab, claim)
    await newTab.close()
  }
  await page.locator('[data-stage] [data-node="20"]').first().click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(page).toHaveURL(/\/2\/with\/chord\//)
  await page.reload()
  await expectPosition(page, '5.1')
  await expect(study.backToChapter(page)).toBeVisible()
})

test('no link, jump or single key press reveals an answer', async ({ page }) => {
  await open(page, '#/chapter-chord/study/9')
  await expectPosition(page, '8.2')
  await expect(page.locator('[data-verdict]')).toHaveCount(0)
  await open(page, '#/chapter-chord/study/a-node-joins')
  await expectPosition(page, '11.0')
  await page.keyboard.press('End')
  await expectPosition(page, '11.4')
  await expect(question.choices(page)).toHaveCount(3)
  // The second event is the repetition of a key that is held down.
  for (let i = 0; i < 2; i++) await page.keyboard.down('ArrowRight')
  await page.keyboard.up('ArrowRight')
  await expect(question.revealWarning(page)).toBeVisible()
  const step = await page.locator('main').getAttribute('data-step')
  for (const key of ['End', ']', '>', 'Shift+ArrowRight']) await page.keyboard.press(key)
  await expect(page.locator('main')).toHaveAttribute('data-step', step)
  await expect(page.locator('[data-verdict]')).toHaveCount(0)
  await page.keyboard.press('ArrowRight')
  await expectPosition(page, '11.5')
  await page.keyboard.press('ArrowLeft')
  await study.reveal(study.footer(page)).click()
  await expectPosition(page, '11.5')
})

test('the headline never returns to an earlier screen during an animation or a replay', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const [asked, answer] = (await stopsOf('chapter-chord'))[5].beats.slice(3)
  await open(page, '#/chapter-chord/study/shortcuts/4')
  await expectHeadline(page, asked.claim)
  const headlines = await recordSpokenSentences(page)
  await question.choices(page).first().click()
  await expectHeadline(page, answer.claim)
  const step = await page.locator('main').getAttribute('data-step')
  await page.keyboard.press('Space')
  await expect(page.locator('main')).toHaveAttribute('data-step', step)
  expect(await headlines.jsonValue()).toEqual([asked, answer].map(({ claim }) => stripHeadlineMarkup(claim)))
})

const PIXEL =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='
const MARKUP = '<img src=x>'
const TEXT = {
  claim: 'A text screen',
  body: { list: [`${MARKUP} stays *text*`], code: 'a < b', image: { src: PIXEL, alt: 'One pixel' } },
}
const CHOICES = [
  { text: 'Node 44', explanation: 'Node 44 learns last.' },
  { text: 'Node 50', correct: true, explanation: 'Node 50 asks first.' },
]
const OWN = {
  schema: 'clusterscope-lecture/1',
  title: 'Polls',
  sections: [
    {
      title: 'Joining',
      stops: [
        { title: 'Text', text: true, beats: [TEXT] },
        {
          title: 'Question',
          scenario: 'chord-join-50',
          beats: [
            { at: 'start', claim: 'Which node changes first?', choices: CHOICES },
            { at: 'adopt(44, 50)', claim: 'The join is complete', answer: true },
          ],
        },
      ],
    },
  ],
}

test('back at a question whose hands were counted, digits choose a screen, and the counts survive a reload', async ({
  page,
}) => {
  await openLectureFile(page, OWN)
  await lecture.start(page).click()
  await expectScreen(page, 'Joining')
  await page.keyboard.type('3\n')
  await expect(question.phaseButton(page, 'Vote')).toBeVisible()
  await page.keyboard.press('h')
  await expect(question.hands(page, 'A', 1)).toBeFocused()
  await page.keyboard.type('12')
  await page.keyboard.press('ArrowRight')
  await expectScreen(page, 'The join is complete')
  await page.keyboard.press('ArrowLeft')
  await expectScreen(page, 'Which node changes first?')
  await page.keyboard.type('2\n')
  await expectScreen(page, TEXT.claim)
  await page.reload()
  await expectScreen(page, TEXT.claim)
  await page.keyboard.type('3\n')
  await expect(question.phaseButton(page, 'Vote')).toBeVisible()
  await page.keyboard.press('h')
  await expect(question.hands(page, 'A', 1)).toHaveValue('12')
  await page.keyboard.type('7')
  await expect(question.hands(page, 'A', 1)).toHaveValue('7')
})

test('a presented question goes through two votes, and shows both histograms only with the answer', async ({
  page,
  context,
}) => {
  await openLectureFile(page, OWN)
  await lecture.start(page).click()
  await expectScreen(page, 'Joining')
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('main li').first()).toHaveText(TEXT.body.list[0].replaceAll('*', ''))
  await expect(page.locator('main img')).toHaveAttribute('alt', 'One pixel')
  await page.keyboard.press('ArrowRight')
  await expectScreen(page, 'Which node changes first?')
  await expect(question.choices(page)).toHaveCount(CHOICES.length)
  await expect(question.hands(page, 'A', 1)).toBeHidden()
  await page.keyboard.press('h')
  await expect(question.hands(page, 'A', 1)).toBeFocused()
  await page.keyboard.type('30')
  await page.keyboard.press('Enter')
  await page.keyboard.type('10')
  await expectNoViolations(page, 'the fields for counting hands')
  await page.keyboard.press('g')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Discuss')

  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await expect(speakerView.notes(speaker)).toContainText(CHOICES[1].explanation)
  await speaker.keyboard.press('ArrowRight')
  await expect(question.phase(speakerView.mirror(speaker))).toHaveAttribute('data-phase', 'Vote again')
  await question.hands(speaker, 'A', 2).pressSequentially('4')
  await question.hands(speaker, 'B', 2).pressSequentially('36')
  await expect(question.hands(page, 'B', 2)).toHaveValue('36')
  await expect(question.bars(page)).toHaveCount(0)
  await speaker.keyboard.press('PageDown')
  await expectScreen(page, 'The join is complete')
  await expect(question.bars(page)).toHaveText([/30 \(75%\)/, /4 \(10%\)/, /10 \(25%\)/, /36 \(90%\)/])
  await expectNoViolations(page, 'two histograms')
  await question.phaseButton(speaker, 'Vote').click()
  await expectScreen(page, 'Which node changes first?')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Vote')
  await question.phaseButton(page, 'Discuss').click()
  await question.phaseButton(page, 'Reveal').click()
  await expectScreen(page, 'The join is complete')
})

test('a vote on the owner of a key hides the key, also while its message is in flight', async ({ page }) => {
  const marker = page.locator('[data-figure] [data-key="37"]')
  await openAsUser(page, '#/lecture-1/screen/lookup/1')
  await page.keyboard.press('p')
  await expect(page.locator('[data-figure]')).toContainText('lookup(37)')
  await expect(marker).toHaveCount(0)
  await page.keyboard.press('PageDown')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Reveal')
  await expect(marker).toBeVisible()
})

test('a vote hides the data race, and Page Down goes straight to the answer', async ({ page }) => {
  const race = page.locator('[data-shared]').getByText('race')
  await openAsUser(page, '#/lecture-2/screen/shared-data/1')
  await page.keyboard.press('p')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Vote')
  await expect(page.locator('[data-shared]')).toHaveText(/counter/)
  await expect(race).toBeHidden()
  await page.keyboard.press('PageDown')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Reveal')
  await page.keyboard.press('PageUp')
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Vote')
  await expect(race).toBeHidden()
  // All messages mode has no key steps, but the question is still open.
  await page.keyboard.press('b')
  await expect(race).toBeHidden()
  await question.phaseButton(page, 'Reveal').click()
  await expect(question.phase(page)).toHaveAttribute('data-phase', 'Reveal')
})

test('an export has the text, the image and the choices, and the answer in its notes', async ({ page }) => {
  await openLectureFile(page, OWN)
  await exporting.openButton(page).click()
  await exporting.includeNotes(page).check()
  const html = String((await downloadExport(page, exporting.htmlFile)).content)
  for (const part of ['a &lt; b', PIXEL, 'Node 44', CHOICES[0].explanation]) expect(html).toContain(part)
  expect(html).not.toContain(MARKUP)
})

test('any lecture can be studied alone, without its title screens', async ({ page }) => {
  await openLectureFile(page, OWN)
  await study.start(page).click()
  await expectHeadline(page, TEXT.claim)
  await page.reload()
  await expectHeadline(page, TEXT.claim)
  await page.keyboard.press('ArrowRight')
  await question.choices(page).last().click()
  await expectHeadline(page, 'The join is complete')
  await study.next(study.footer(page)).click()
  await expect(study.result(page, 2, 2)).toBeVisible()
})

test('an attempt adds no history entry, and the chapter does not take over another run of its lab', async ({
  page,
}) => {
  await open(page, '#/')
  await open(page, '#/chapter-quorums/study/6')
  await showSolution(page)
  await study.next(study.footer(page)).click()
  await expectPosition(page, '7.0')
  await page.goBack()
  await expect(page).toHaveURL(/#\/$/)
  await open(page, '#/chapter-quorums/study/7')
  await open(page, '#/quorum/quorum-sliders')
  await page.getByRole('slider').first().fill('4')
  await expect(page).toHaveURL(/~/)
  await expect(study.footer(page)).toBeHidden()
})

test('after the last stop, studying continues at the first stop that was skipped', async ({ page }) => {
  await openLectureFile(page, OWN)
  const overview = new URL(page.url()).hash
  await open(page, `${overview}/study/2`)
  await question.choices(page).last().click()
  await study.next(study.footer(page)).click()
  await expect(study.result(page, 1, 2)).toBeVisible()
  await page.goBack()
  await expectPosition(page, '2.1')
  await open(page, `${overview}/study`)
  await expectPosition(page, '1.0')
})

test('a chapter has the same length on every page', async ({ page }) => {
  const stops = await stopsOf('chapter-chord')
  await openAsUser(page, '#/chapter-chord')
  await expect(study.length(page, stops.length)).toBeVisible()
  await openAsUser(page, `#/chapter-chord/study/${stops[2].id}/2`)
  await expect(study.counter(study.footer(page), 3, stops.length)).toBeVisible()
  await openAsUser(page, '#/')
  await expect(study.counter(home.topicCard(page, 'chord'), 3, stops.length)).toBeVisible()
  await expect(study.length(page, stops.length)).toBeVisible()
  await openAsUser(page, '#/topics/chord')
  await expect(study.length(page, stops.length)).toBeVisible()
})
