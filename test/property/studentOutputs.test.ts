// @module-tag slow
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { packStudentLecture } from '../../src/app/lecture/lectureFiles.ts'
import { createLectureIdWithPdfs, findShareableLectureId } from '../../src/app/lecture/routing/shareableLectureId.ts'
import { createStudentCopy } from '../../src/assignments/studentCopy.ts'
import { lectureToJsonValue, serializeLecture } from '../../src/engine/lecture/lecture.ts'
import { selectStudentParts } from '../../src/engine/lecture/studentLecture.ts'
import { loadStopScenario } from '../../src/library/loadLecture.ts'
import { decompressFromUrl } from '../../src/store/url/urlCompression.ts'
import { readLectureText } from '../support/lectures.ts'
import { decodeFile, findMark } from '../support/markedFiles.ts'
import { drawPages, startPdfJsInNode } from '../support/pdfJsInNode.ts'
import { createLectureWithEveryMark, createMarkedPdf, markedLectures, PUBLIC_TEXT } from './privateLectures.ts'

afterAll(startPdfJsInNode())

const pdf = await createMarkedPdf()
const pages = await drawPages(pdf)
const options = { drawPage: async ({ page }) => pages[page - 1] }

/** Returns the JSON values of the plain stored copy, the link, the app file and the students' copy. The browser tests check the exports. */
async function listOutputs(lecture) {
  const stored = lectureToJsonValue(selectStudentParts(lecture))
  const { lecture: inAppFile, pdfs } = await packStudentLecture(lecture, options)
  if (lecture.assignment)
    return [stored, inAppFile, await createStudentCopy(lecture, { loadScenario: loadStopScenario })]
  const id = findShareableLectureId(lecture) ?? (await createLectureIdWithPdfs(lecture, options))
  return [stored, { ...inAppFile, pdfs }, ...(id ? [decompressFromUrl(id.split('~')[1], 1e7).value] : [])]
}

test('no output for students has a private mark', async () => {
  await fc.assert(
    fc.asyncProperty(markedLectures, async (file) => {
      const lecture = await readLectureText(JSON.stringify(file))
      expect(findMark(serializeLecture(lecture))).toBeDefined()
      const outputs = await listOutputs(lecture)
      for (const output of outputs) {
        const decoded = await decodeFile(Buffer.from(JSON.stringify(output)))
        expect(findMark(decoded)).toBeUndefined()
      }
      expect(JSON.stringify(outputs.at(-1))).toContain(PUBLIC_TEXT)
      const { pdfs: _, ...opened } = outputs.at(-1)
      for (const json of [opened, ...(lecture.assignment ? [] : [outputs[0]])])
        await readLectureText(JSON.stringify(json))
    }),
    { numRuns: 30, examples: [[createLectureWithEveryMark(false)], [createLectureWithEveryMark(true)]] },
  )
})

test('the search finds a mark in the teacher’s PDF, and in the text of a page that shows it', async () => {
  expect(findMark(await decodeFile(pdf))).toBeDefined()
  const stops = [{ title: 'Page', pdf: { file: 'slides.pdf', page: 1 } }]
  const file = { schema: 'clusterscope-lecture/1', title: 'T', sections: [{ title: 'S', stops }] }
  const packed = await packStudentLecture(await readLectureText(JSON.stringify(file)), options)
  expect(findMark(await decodeFile(Buffer.from(JSON.stringify(packed))))).toBeDefined()
})

test('an answer whose question is unticked still opens', async () => {
  const question = { claim: 'Why?', entry: { kind: 'written', correct: 'So.' } }
  const stops = [
    { title: 'Question', text: true, optional: true, beats: [question] },
    { title: 'Answer', text: true, beats: [{ claim: 'Because.', answer: true }] },
  ]
  const file = { schema: 'clusterscope-lecture/1', title: 'T', sections: [{ title: 'S', stops }] }
  const { lecture } = await packStudentLecture(await readLectureText(JSON.stringify(file)), {})
  const { sections } = await readLectureText(JSON.stringify(lecture))
  expect(sections[0].stops).toMatchObject([{ title: 'Answer', beats: [{ kind: 'plain' }] }])
})
