import { expect, test } from 'vitest'
import { withStopsIncluded } from '../../../src/app/lecture/lectureScreens.ts'
import { isPrivateLecture, markAsPublic, markHandOutAsPublic } from '../../../src/app/lecture/privateLectures.ts'
import { storedPdfFacts } from '../../../src/app/pdf/pdfFacts.ts'

const lectureOf = (...stops: object[]) => ({ id: 'own', title: 'Own', sections: [{ id: 's', title: 'S', stops }] })
const text = (fields: object = {}) => ({ kind: 'text', beats: [{ kind: 'plain', claim: 'Text', ...fields }] })
const pages = (file: string, ...numbers: number[]) =>
  lectureOf(...numbers.map((page) => ({ kind: 'pdf', pdf: { file, page }, beats: [{ kind: 'plain' }] })))

test('notes and unticked stops are private, unless the lecture is public', () => {
  expect(isPrivateLecture(lectureOf(text()))).toBe(false)
  expect(isPrivateLecture(lectureOf(text({ notes: 'Ask' })))).toBe(true)
  expect(isPrivateLecture(lectureOf({ ...text(), optional: true }))).toBe(true)

  const prepared = markAsPublic(lectureOf(text({ notes: 'Ask' }), text()))
  const [first, second] = prepared.sections[0].stops
  expect(isPrivateLecture(withStopsIncluded(prepared, [second], false))).toBe(false)
  expect(isPrivateLecture(lectureOf(first, text({ notes: 'My own' })))).toBe(true)
})

test('a page whose stop was removed is private, even if it was the last page', () => {
  expect(isPrivateLecture(pages('a.pdf', 1, 3))).toBe(true)
  storedPdfFacts.write('b.pdf', { pageCount: 3, hasHiddenContent: false }, false)
  expect(isPrivateLecture(pages('b.pdf', 3, 1, 2, 2))).toBe(false)
  expect(isPrivateLecture(pages('b.pdf', 1, 2))).toBe(true)
})

test('a PDF with hidden content is private, and so is a hand-out with notes', () => {
  storedPdfFacts.write('c.pdf', { pageCount: 1, hasHiddenContent: true }, false)
  expect(isPrivateLecture(pages('c.pdf', 1))).toBe(true)
  expect(isPrivateLecture(markHandOutAsPublic(pages('c.pdf', 1)))).toBe(false)
  expect(isPrivateLecture(markHandOutAsPublic(lectureOf(text({ notes: 'Ask' }))))).toBe(true)
})
