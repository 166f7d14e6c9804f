import { beforeEach, describe, expect, test } from 'vitest'
import { addStroke, clearInk, readStrokes, undoInk } from '../../../src/app/ink/inkStorage.ts'
import { keepInkThroughEdit, nameLectureDocument, nameLectureScreen } from '../../../src/app/ink/screenNames.ts'
import { chooseAnchors, type Landmarks, placeStroke } from '../../../src/app/ink/strokeAnchors.ts'
import {
  changeKindOfDraftKeyStep,
  insertDraftKeyStep,
  removeDraftItem,
  updateDraftKeyStep,
} from '../../../src/app/lecture/editor/model/draftEdits.ts'
import {
  createDraftKeyStep,
  draftToLecture,
  type LectureDraft,
  listDraftStops,
} from '../../../src/app/lecture/editor/model/lectureDraft.ts'
import type { LectureDocument } from '../../../src/engine/lecture/lecture.ts'
import { type InkPoint, type InkStroke, readInk } from '../../../src/loading/stored/readInk.ts'
import { sampleDraft } from './lecture-editor/sampleDraft.ts'

const WINDOW = { width: 1000, height: 500 }

const toLandmarks = (boxes: Record<string, number[]>): Landmarks =>
  new Map(Object.entries(boxes).map(([id, [x, y, width, height]]) => [id, { x, y, width, height }]))

function draw(positions: number[][], boxes: Record<string, number[]> = {}, previous?: InkStroke): InkStroke {
  const points = positions.map(([x, y]): InkPoint => [x, y, 0.5])
  return { points, window: WINDOW, anchors: chooseAnchors(points, toLandmarks(boxes), previous) }
}

const place = (stroke: InkStroke, boxes: Record<string, number[]>, size = WINDOW) =>
  placeStroke(stroke, toLandmarks(boxes), size)
    .map(([x, y]) => `${Math.round(x)},${Math.round(y)}`)
    .join(' ')

describe('a stroke in another layout', () => {
  const nodes = { a: [90, 90, 20, 20], b: [390, 90, 20, 20] }

  test('keeps its place on a page of a PDF, even in the margin', () => {
    const stroke = draw(
      [
        [0, 0],
        [500, 250],
      ],
      { 'pdf-page': [250, 0, 500, 500] },
    )
    expect(place(stroke, { 'pdf-page': [0, 100, 200, 200] })).toBe('-100,100 100,200')
  })

  test('still connects two nodes', () => {
    const stroke = draw(
      [
        [100, 100],
        [400, 100],
      ],
      nodes,
    )
    expect(place(stroke, { a: [0, 0, 10, 10], b: [50, 300, 10, 10] })).toBe('5,5 55,305')
  })

  test('keeps the strokes of handwriting together', () => {
    const first = draw(
      [
        [230, 100],
        [240, 120],
      ],
      nodes,
    )
    expect(
      draw(
        [
          [260, 100],
          [270, 120],
        ],
        nodes,
        first,
      ).anchors,
    ).toEqual(first.anchors)
  })

  test('does not cross the text when an underlined word moves to the next line', () => {
    const stroke = draw(
      [
        [0, 22],
        [200, 22],
      ],
      { 'word:a': [0, 0, 90, 20], 'word:b': [110, 0, 90, 20] },
    )
    expect(place(stroke, { 'word:a': [0, 0, 90, 20], 'word:b': [0, 30, 90, 20] })).toBe('0,22 200,22')
  })

  test('follows the window without distortion if its landmark is gone', () => {
    expect(
      place(
        draw(
          [
            [100, 100],
            [400, 100],
          ],
          nodes,
        ),
        {},
        { width: 500, height: 500 },
      ),
    ).toBe('50,175 200,175')
  })
})

describe('stored ink', () => {
  const stroke = draw([[1, 2]])
  const [here, nextScreen] = ['a', 'b'].map((screen) => ({ document: 'lecture/x', screen }))
  const otherLecture = { document: 'lecture/xy', screen: 'a' }
  const count = () => [here, nextScreen, otherLecture].map((location) => readStrokes(location).length)
  beforeEach(() => localStorage.clear())

  test('is cleared on one screen or in one lecture, and Undo restores it', () => {
    for (const location of [here, here, nextScreen, otherLecture]) addStroke(location, stroke)
    clearInk(here, 'screen')
    expect(count()).toEqual([0, 1, 1])
    clearInk(here, 'document')
    expect(count()).toEqual([0, 0, 1])
    for (const expected of [
      [0, 1, 1],
      [2, 1, 1],
      [1, 1, 1],
    ]) {
      undoInk(here)
      expect(count()).toEqual(expected)
    }
  })

  test('loses only its damaged strokes', () => {
    const damaged = [null, { ...stroke, points: [] }, { ...stroke, window: { width: 0, height: 1 } }]
    expect(readInk([...damaged, stroke])).toEqual([stroke])
    expect(readInk('text')).toEqual([])
  })
})

test('a screen keeps its ink when stops and screens are inserted before it', () => {
  const lectureOf = (stops: Record<string, string[]>) =>
    ({
      sections: [
        {
          id: 's',
          stops: Object.entries(stops).map(([id, claims]) => ({ id, beats: claims.map((claim) => ({ claim })) })),
        },
      ],
    }) as unknown as LectureDocument
  const name = nameLectureScreen(lectureOf({ a: ['One'] }), { section: 0, stop: 0, keyStep: 0 })
  const edited = lectureOf({ b: ['One'], a: ['New', 'One', 'One'] })
  const matches = [
    [0, 0],
    [1, 0],
    [1, 1],
    [1, 2],
  ].map(([stop, keyStep]) => nameLectureScreen(edited, { section: 0, stop, keyStep }) === name)
  expect(matches).toEqual([false, false, true, false])
})

describe('the ink of a draft', () => {
  let draft: LectureDraft
  const keySteps = () => listDraftStops(draft)[0].beats
  const locate = (keyStep: number) => ({
    document: nameLectureDocument(draft),
    screen: nameLectureScreen(draftToLecture(draft), { section: 0, stop: 0, keyStep }),
  })
  const countStrokes = () => keySteps().map((_, i) => readStrokes(locate(i)).length)
  const change = (changed: LectureDraft) => {
    keepInkThroughEdit(draft, changed)
    draft = changed
  }
  const type = (index: number, claim: string) => change(updateDraftKeyStep(draft, keySteps()[index].id, { claim }))
  const insertFirstHeadline = () =>
    change(insertDraftKeyStep(draft, createDraftKeyStep({ ...keySteps()[0], claim: '1' }), keySteps()[0].id))

  beforeEach(() => {
    localStorage.clear()
    draft = sampleDraft()
    for (const keyStep of [0, 1, 1, 2, 2, 2]) addStroke(locate(keyStep), draw([[1, 2]]))
  })

  test('has the key that version 1.1 gave it', () => {
    expect(locate(0)).toEqual({ document: 'lecture/untitled-lecture', screen: 'a/1bvwmrs/1' })
  })

  test('stays while a headline is typed, even through the headline of another screen', () => {
    for (const claim of ['', '2', '23', '3', 'Done']) {
      type(0, claim)
      expect(countStrokes()).toEqual([1, 2, 3])
    }
  })

  test('stays when the screen becomes a question, and a plain screen again', () => {
    for (const kind of ['question', 'plain'] as const) {
      change(changeKindOfDraftKeyStep(draft, keySteps()[1].id, kind))
      expect(countStrokes()).toEqual([1, 2, 3])
    }
  })

  test.each(['Edited', '2'])('returns with a removed screen whose headline is “%s”', (claim) => {
    type(0, claim)
    const before = draft
    change(removeDraftItem(draft, keySteps()[0].id))
    expect(countStrokes()).toEqual([2, 3])
    change(before)
    expect(countStrokes()).toEqual([1, 2, 3])
  })

  test('does not appear on a new screen that has the old headline', () => {
    type(0, 'Edited')
    insertFirstHeadline()
    expect(countStrokes()).toEqual([1, 0, 2, 3])
    change(removeDraftItem(removeDraftItem(draft, keySteps()[0].id), keySteps()[1].id))
    insertFirstHeadline()
    expect(countStrokes()).toEqual([2, 0, 3])
  })
})
