import { describe, expect, test } from 'vitest'
import {
  createDraftLectureStop,
  createLectureDraft,
  EMPTY_LECTURE,
  listDraftStops,
} from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { matchPages } from '../../../../src/app/lecture/editor/model/matchPages.ts'
import { NEW_TEXT_STOP } from '../../../../src/app/lecture/editor/model/newScreens.ts'
import { createPageStops, replaceDeck } from '../../../../src/app/lecture/editor/model/pdfStops.ts'
import { readPageText } from '../../../../src/app/pdf/pageText.ts'
import { suggestLessons } from '../../../../src/app/search/suggestLessons.ts'
import { listLectureScreens } from '../../../../src/engine/lecture/lecture.ts'
import { CHORD_SLIDES } from '../../../support/slideDecks.ts'

const deckOf = (file, titles) => ({
  file,
  pages: [...titles].map((title, i) => ({
    title,
    pictureHash: title,
    lines: [title, `word${title} text${title}`, `${i + 1} / ${titles.length}`],
  })),
})

/** In `outline`, a capital letter is a page of the old PDF, and a small letter is another stop. */
function replace(before, outline, after, change = (stop) => stop) {
  const old = deckOf('old.pdf', before)
  const pages = createPageStops(old)
  const stops = [...outline].map((title) =>
    change(pages[before.indexOf(title)] ?? createDraftLectureStop({ ...NEW_TEXT_STOP, title })),
  )
  const draft = createLectureDraft({ ...EMPTY_LECTURE, sections: [{ title: 'Slides', stops }] })
  const result = replaceDeck(draft, old, deckOf('new.pdf', after))
  const replaced = listDraftStops(result.draft)
  for (const { title, pdf } of replaced) if (pdf?.file === 'new.pdf') expect(after[pdf.page - 1]).toBe(title)
  return { ...result, outline: replaced.map(({ title, optional }) => (optional ? `(${title})` : title)).join('') }
}

describe('replacing the PDF', () => {
  test.each([
    ['an inserted page', 'ABC', 'ArBCs', 'XABYC', 'XArBYCs'],
    ['a page inserted after a page with a run', 'AB', 'ArB', 'AXB', 'ArXB'],
    ['reordered pages', 'ABC', 'ArBCs', 'CAB', 'CsArB'],
    ['the lecturer’s own order', 'ABC', 'CsAB', 'ABCX', 'CsXAB'],
    ['a page that the lecturer has removed', 'ABC', 'AC', 'ABC', 'AC'],
    ['a different PDF', 'AB', 'rAsB', 'XY', 'rXsY'],
  ])('%s', (_, before, outline, after, expected) => {
    expect(replace(before, outline, after).outline).toBe(expected)
  })

  test('lists the stops of a page that was not found', () => {
    const { outline, unplaced } = replace('ABC', 'ABrsC', 'AC')
    expect(outline).toBe('ArsC')
    expect(unplaced.map(({ page, followers }) => [page, ...followers].map(({ title }) => title))).toEqual([
      ['B', 'r', 's'],
    ])
  })

  test('keeps the notes of a page that was not found', () => {
    const withNotes = (stop) => ({ ...stop, beats: [{ ...stop.beats[0], notes: 'Ask first' }] })
    expect(replace('AB', 'AB', 'A', withNotes).outline).toMatch(/^A\(.+ 2\)$/)
  })

  const skipB = (stop) => ({ ...stop, optional: stop.title === 'B' })

  test('skips every new page if the lecture leaves out a page', () => {
    expect(replace('ABC', 'ABC', 'ABXC', skipB).outline).toBe('A(B)(X)C')
    expect(replace('ABC', 'ABC', 'XABCY', skipB).outline).toBe('(X)A(B)C(Y)')
    expect(replace('ABC', 'ABC', 'AXC', skipB).outline).toBe('A(X)C')
    expect(replace('ABC', 'AC', 'AXC').outline).toBe('A(X)C')
  })

  function redraw(outline, pictures, change = skipB) {
    const old = deckOf('old.pdf', 'ABC')
    const stops = createPageStops(old).filter(({ title }) => outline.includes(title))
    const draft = createLectureDraft({ ...EMPTY_LECTURE, sections: [{ title: 'Slides', stops: stops.map(change) }] })
    const pages = old.pages.map((page, i) => ({ ...page, pictureHash: pictures[i] }))
    const { draft: replaced, unconfirmed } = replaceDeck(draft, old, { file: 'new.pdf', pages })
    const shown = listDraftStops(replaced).flatMap(({ pdf, optional }) => (optional ? [] : pdf.page))
    return { shown, unconfirmed: unconfirmed.map(({ pdf, before }) => [pdf.page, before]) }
  }

  test('a page has changed if its picture has, even with the same text', () => {
    const unconfirmed = [
      [2, 'skipped'],
      [3, 'shown'],
    ]
    expect(redraw('ABC', 'Axy')).toEqual({ shown: [1], unconfirmed })
    expect(redraw('ABC', []).shown).toEqual([])
    expect(redraw('AC', 'AxC')).toEqual({ shown: [1, 3], unconfirmed: [[2, undefined]] })
  })

  test('a skipped picture stays skipped where the text says otherwise', () => {
    expect(redraw('ABC', 'BAC')).toEqual({ shown: [2, 3], unconfirmed: [] })
  })

  test('only a page with the text of a shown page can be ticked together with others', () => {
    const toDeck = (file, texts) => ({
      file,
      pages: texts.map((text, i) => ({ title: 'T', lines: ['T', text, `${i + 1} / ${texts.length}`] })),
    })
    const old = toDeck('old.pdf', ['one ring', 'find key 17', 'two steps', 'two steps'])
    const stops = createPageStops(old).map((stop, i) => ({ ...stop, optional: i === 3 }))
    const draft = createLectureDraft({ ...EMPTY_LECTURE, sections: [{ title: 'Slides', stops }] })
    const next = toDeck('new.pdf', ['news', 'one ring', 'find key 17 at 20', 'two steps', 'two steps'])
    const { unconfirmed } = replaceDeck(draft, old, next)
    expect(unconfirmed.map(({ hasShownText }) => hasShownText)).toEqual([false, true, false, false, false])
  })

  test('asks nothing if the lecture shows every page', () => {
    expect(redraw('ABC', 'xyz', (stop) => stop)).toEqual({ shown: [1, 2, 3], unconfirmed: [] })
  })

  test('tells apart the steps of an animated slide, and finds an edited page', () => {
    const steps = ['Join ask', 'Join ask notify', 'Join ask notify move'].map((line) => [line])
    const matches = matchPages([...steps, ['one two three four']], [['New'], ...steps, ['one two three five']])
    expect(Object.fromEntries(matches)).toEqual({ 1: 2, 2: 3, 3: 4, 4: 5 })
  })

  test('finds an edited page in Chinese', () => {
    expect(matchPages([['每个节点保存它的后继和前驱']], [['每个节点都保存它的后继和前驱']]).get(1)).toBe(1)
  })

  test('matches pages without text only if their number is the same', () => {
    expect(matchPages([[], ['a'], []], [['b'], [], ['a'], []])).toEqual(
      new Map([
        [1, 2],
        [2, 3],
        [3, 4],
      ]),
    )
    expect(matchPages([[], []], [[], [], []]).size).toBe(0)
    expect(matchPages([[], ['a']], [[], ['a'], []]).get(1)).toBe(1)
  })
})

test('a section that starts with a page has no title screen', () => {
  const stops = createPageStops(deckOf('a.pdf', 'AB'))
  expect(listLectureScreens({ sections: [{ id: 'a', title: 'A', stops }] }).map(({ stop }) => stop)).toEqual([0, 1])
})

test.each([
  [
    'the largest text',
    [
      ['Week 5', 10],
      ['Finger', 30],
      ['tables', 30],
      ['A bullet', 20],
    ],
    'Finger tables',
  ],
  [
    'not a large sign',
    [
      ['Sums', 30],
      ['∑', 50],
    ],
    'Sums',
  ],
  [
    'the first line, if all are alike',
    [
      ['One', 9],
      ['Two', 9],
      ['Three', 9],
      ['Four', 9],
    ],
    'One',
  ],
  ['empty without words', [['12', 9]], ''],
])('the title of a page is %s', (_, lines, title) => {
  expect(readPageText(lines.map(([str, height]) => ({ str, height, hasEOL: true }))).title).toBe(title)
})

test.each([
  [1, '/chord/chord-fingers-80'],
  [3, '/chord/chord-join-50'],
  [4, undefined],
])('slide %i gets the suggestion %s', (index, expected) => {
  const [title, ...bullets] = CHORD_SLIDES[index]
  const everyLesson = { get: (path) => (/^\/(\w+)\/\1-/.test(path) ? path : undefined) }
  expect(suggestLessons({ deckTitle: 'Chord', title, lines: bullets }, everyLesson)[0]).toBe(expected)
})
