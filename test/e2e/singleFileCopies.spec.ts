import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { PDFDocument } from 'pdf-lib'
import { exporting } from './locators/exporting.ts'
import { editor } from './locators/lectureEditor.ts'
import { lecture, speakerView } from './locators/presenting.ts'
import { downloadExport } from './support/downloadExport.ts'
import { expect, test, waitUntilReady } from './support/fixtures.ts'
import { chooseLectureFile, expectScreen, OWN_LECTURE } from './support/lectures.ts'

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

const SHORT_LECTURE = { ...OWN_LECTURE, sections: [{ title: 'Joining', stops: [OWN_LECTURE.sections[0].stops[0]] }] }

test('from the disk, the single file exports a lecture, opens the speaker view and previews a screen', async ({
  page,
  context,
}) => {
  // A course platform may add such a query. It must not turn on a mode of the app.
  await page.goto(`${pathToFileURL(resolve('dist/clusterscope.html')).href}?embed=1&preview=7`)
  await waitUntilReady(page)
  await chooseLectureFile(page, SHORT_LECTURE)
  await exporting.openButton(page).click()
  const { content } = await downloadExport(page, exporting.pdfSlides)
  expect((await PDFDocument.load(content)).getPageCount()).toBe(4)
  await page.keyboard.press('Escape')

  await lecture.start(page).click()
  await expectScreen(page, 'Joining')
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await expectScreen(speakerView.mirror(speaker), 'Joining')
  await speaker.keyboard.press('ArrowRight')
  await expectScreen(page, 'Before the join')
  await expectScreen(speakerView.mirror(speaker), 'Before the join')
  await expectScreen(speakerView.nextMirror(speaker), 'Still before the join')
  await page.reload()
  await expectScreen(page, 'Before the join')
  await page.keyboard.press('ArrowRight')
  await expectScreen(speakerView.mirror(speaker), 'Still before the join')
  await speaker.close()

  await chooseLectureFile(page, SHORT_LECTURE)
  await editor.editButton(page).click()
  await expectScreen(editor.preview(page), 'Before the join')
})
