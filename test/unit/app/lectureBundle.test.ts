import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { loadLectureFromText } from '../../../src/library/loadLecture.ts'
import { findMissingPdfs, unpackLectureZip } from '../../../src/loading/lectureBundle.ts'

const PAGE = { title: 'Page', pdf: { file: 'week 5.pdf', page: 2 } }
const textWith = (stop, fields = {}) =>
  JSON.stringify({ schema: 'clusterscope-lecture/1', title: 'T', ...fields, sections: [{ title: 'S', stops: [stop] }] })
const [json, pdf] = [strToU8(textWith(PAGE)), strToU8('%PDF')]

test.each([
  ['as the app saves it', { 'lecture.json': json, 'week 5.pdf': pdf }],
  ['as macOS zips its folder', { 'a/l.json': json, 'a/week 5.pdf': pdf, '__MACOSX/a/._l.json': pdf }],
])('a zip file opens %s', async (_, files) => {
  const { text, pdfs } = unpackLectureZip(zipSync(files))
  expect([...pdfs]).toEqual([['week 5.pdf', pdf]])
  const { lecture } = await loadLectureFromText(text)
  expect(findMissingPdfs(lecture, pdfs)).toEqual([])
  expect(findMissingPdfs(lecture, new Map())).toHaveLength(1)
})

test.each([
  ['without a lecture', zipSync({ 'week 5.pdf': pdf })],
  ['with two JSON files', zipSync({ 'a.json': json, 'b.json': json })],
  ['that is cut off', zipSync({ 'a.json': json }).subarray(0, 60)],
])('a zip file %s is refused', (_, zip) => {
  expect(() => unpackLectureZip(zip)).toThrow(RangeError)
})

test.each([
  ['a headline', textWith({ ...PAGE, beats: [{ claim: 'Hidden' }] })],
  ['two key steps', textWith({ ...PAGE, beats: [{ claim: '' }, { claim: '' }] })],
  ['an assignment', textWith(PAGE, { id: 'a', assignment: {} })],
])('a page of a PDF cannot have %s', async (_, text) => {
  await expect(loadLectureFromText(text)).rejects.toThrow('sections[0].stops[0]')
})
