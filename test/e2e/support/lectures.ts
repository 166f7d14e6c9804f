import type { Page } from '@playwright/test'
import { findQuestionOfScreen } from '../../../src/app/lecture/activity/questionState.ts'
import type { LectureDocument, LectureScreen } from '../../../src/engine/lecture/lecture.ts'
import { publicLecture } from '../../support/lectures.ts'
import { publicText } from '../../support/scenarios.ts'
import type { Scope } from '../locators/common.ts'
import { lecture } from '../locators/presenting.ts'
import { expect, open } from './fixtures.ts'
import { plainNarration } from './model.ts'

/** Returns the first default stop of a built-in lecture that shows a page, such as `chord/directory`. */
export async function firstStopOnPage(id: string, page: string) {
  const stops = (await publicLecture(id)).sections.flatMap((section) => section.stops)
  const stop = stops.find((candidate) => candidate.page === page && !candidate.optional)
  if (stop === undefined) throw new Error(`${id} has no default stop on ${page}`)
  return stop
}

/** Presses → until the next screen. A question without an answer screen first reveals its answer in place. */
export async function pressToNextScreen(page: Page, file: LectureDocument, screen: LectureScreen) {
  if (findQuestionOfScreen(file, screen)?.hasAnswerScreen === false) {
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('[data-phase="Reveal"]')).toBeVisible()
  }
  await page.keyboard.press('ArrowRight')
}

const { beats: _, expect: _expectations, ...join } = JSON.parse(publicText('chord-join-50'))
const successorOf44 = (equals: number) => [{ path: 'nodes.44.successor', equals }]

/** A lecture with every kind of stop. Its first two key steps show the same step of the run. */
export const OWN_LECTURE = {
  schema: 'clusterscope-lecture/1',
  title: 'My <b>lecture</b>',
  sections: [
    {
      title: 'Joining',
      stops: [
        {
          title: 'Built-in ring',
          scenario: 'chord-join-50',
          beats: [
            { at: 'start', claim: 'Before the join', question: 'Who changes first?', notes: 'Node 50 does.' },
            { at: 'start', claim: 'Still before the join', check: successorOf44(58) },
            { at: 'adopt(44, 50)', claim: 'After the join', check: successorOf44(50) },
          ],
        },
        {
          title: 'Extra ring',
          optional: true,
          scenario: 'chord-join-50',
          beats: [
            { at: 'start', claim: 'An optional screen' },
            { at: 'adopt(44, 50)', claim: 'A false headline', check: successorOf44(4) },
          ],
        },
        {
          title: 'Changed ring',
          scenario: { ...join, actions: [...join.actions, { do: 'crash', node: 50, at_step: 12 }] },
          beats: [{ at: 'end', claim: 'Node 50 has crashed' }],
        },
      ],
    },
    {
      title: 'Costs',
      stops: [
        {
          title: 'Directory',
          page: 'chord/directory',
          beats: [
            { at: 'keys/32/1/14/0/+50-15', claim: 'First page screen', notes: 'Notes on a page.' },
            // The page itself would write this state with all its default values.
            { at: 'keys/16', claim: 'Second page screen' },
          ],
        },
      ],
    },
  ],
}

/** The titles and headlines of the default screens of `OWN_LECTURE`. */
export const OWN_SCREENS = [
  'Joining',
  'Before the join',
  'Still before the join',
  'After the join',
  'Node 50 has crashed',
  'Costs',
  'First page screen',
  'Second page screen',
]

export async function chooseLectureFile(page: Page, file: unknown) {
  const buffer = Buffer.from(JSON.stringify(file))
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'mine.json', mimeType: 'application/json', buffer })
}

export async function openLectureFile(page: Page, file: { title: string }) {
  await open(page, '#/')
  await chooseLectureFile(page, file)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(file.title)
}

/** Expects the title of a section or the headline of a key step. */
export async function expectScreen(scope: Scope, text: string | RegExp) {
  await expect(lecture.sectionTitle(scope).or(plainNarration(scope))).toHaveText(text)
}
