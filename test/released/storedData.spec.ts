import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { student } from '../e2e/locators/assignmentStudent.ts'
import { assignmentEditor } from '../e2e/locators/assignmentTeacher.ts'
import { editor } from '../e2e/locators/lectureEditor.ts'
import { teachPage } from '../e2e/locators/topics.ts'
import { handIn } from '../e2e/support/assignmentStudent.ts'
import { enterPassword } from '../e2e/support/assignmentTeacher.ts'
import { AT_ROOT_OF_ORIGIN, expect, test, waitUntilReady } from '../e2e/support/fixtures.ts'

import releasedStorage from './65b39738-local-storage.json' with { type: 'json' }

test.use({ fresh: true })

const SINGLE_FILE = pathToFileURL(resolve('dist/clusterscope.html')).href
const { answers } = JSON.parse(releasedStorage['clusterscope.assignmentWork.assignment-chord/s1'])
/** The stored headline continues with a formula. */
const FIRST_HEADLINE_START = /"claim":"([^$]+)/.exec(releasedStorage['clusterscope.draft.1898300802-3111935407'])[1]

const PLACES = [
  { place: 'at the root of an origin', app: './', options: AT_ROOT_OF_ORIGIN },
  { place: 'in a folder', app: './' },
  { place: 'in the single file', app: SINGLE_FILE },
]

for (const { place, app, options } of PLACES)
  test.describe(place, () => {
    test.use(options ?? {})
    test('both drafts and all nine answers that version 1.0 stored open', async ({ page }) => {
      await page.goto(`${app}#/teach`)
      await waitUntilReady(page)
      await page.evaluate((stored) => void Object.assign(localStorage, stored), releasedStorage)
      await page.reload()
      // With a shared storage, the app asks for a password with which it encrypts the assignment's draft.
      if (options !== AT_ROOT_OF_ORIGIN) await enterPassword(page)

      await teachPage.edit(teachPage.draft(page, 'Stored lecture')).click()
      await expect(editor.preview(page).locator('main')).toContainText(FIRST_HEADLINE_START)
      await teachPage.open(page).click()
      await teachPage.edit(teachPage.draft(page, 'Stored assignment')).click()
      await expect(assignmentEditor.points(page)).toHaveValue('2.5')

      await page.goto(`${app}#/assignment-chord`)
      await expect(student.items(page)).toHaveText([
        ...Array(7).fill(student.status.answered),
        ...Array(2).fill(student.status.met),
      ])
      expect(JSON.parse(String((await handIn(page)).content)).answers).toEqual(answers)
    })
  })
