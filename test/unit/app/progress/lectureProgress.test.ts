import { readFileSync } from 'node:fs'
import { beforeEach, describe, expect, test } from 'vitest'
import {
  moveDraftItem,
  updateDraftKeyStep,
  updateDraftStop,
} from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import { createLectureDraft, draftToLecture } from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import {
  findLectureStudyProgress,
  findStudiedAnswer,
  updateLectureStudyProgress,
} from '../../../../src/app/progress/lectureProgress.ts'
import { importProgress } from '../../../../src/app/progress/progressFile.ts'
import { studyProgressStore } from '../../../../src/app/progress/studyProgress.ts'
import { serializeLecture } from '../../../../src/engine/lecture/lecture.ts'
import { deriveIdFromHeadline, deriveIdFromTitle, withLectureIds } from '../../../../src/engine/lecture/lectureIds.ts'
import { unsavedDrafts } from '../../../../src/store/drafts/DraftStore.ts'
import { publicLecture, readLectureText } from '../../../support/lectures.ts'

const FILE = JSON.parse(readFileSync('test/cases/three-stops.json', 'utf8'))
const read = (file) => readLectureText(JSON.stringify(file))
const own = (lecture) => ({ isBuiltIn: false, lecture })
const progressOf = (lecture) => findLectureStudyProgress(studyProgressStore.read(), own(lecture))
const stopsOf = ({ sections }) => sections.flatMap(({ stops }) => stops)
const finishedTitles = (lecture) =>
  stopsOf(lecture).flatMap(({ id, title }) => (progressOf(lecture)?.finished.includes(id) ? title : []))

const original = await read(FILE)
const [text, question] = stopsOf(original)

/** Renames the lecture and the first stop, rewords the question and moves it to a new section, and saves the file. */
function editInEditor() {
  const draft = createLectureDraft({
    ...original,
    title: 'Week 6',
    sections: [...original.sections, { id: 'later', title: 'Later', stops: [] }],
  })
  const renamed = updateDraftKeyStep(updateDraftStop(draft, text.id, { title: 'Renamed' }), question.beats[0].id, {
    claim: 'Reworded',
  })
  return readLectureText(
    serializeLecture(draftToLecture(moveDraftItem(renamed, question.id, { id: 'later', side: 'after' }))),
  )
}

const STUDY_TWO_STOPS = {
  'this release': () =>
    updateLectureStudyProgress(own(original), () => ({
      current: question.id,
      finished: [text.id, question.id],
      answers: [{ question: 'Question café', choice: 'B', id: question.beats[0].id }],
    })),
  'release 33e3bca4': () =>
    studyProgressStore.update(() => ({
      lectures: [
        {
          id: 'lecture:Week 5 café',
          current: 'Sec café/Q',
          finished: ['Sec café/Text café', 'Sec café/Q'],
          answers: [{ question: 'Question café', choice: 'B' }],
        },
      ],
      lessons: [],
    })),
}

// Node.js has no storage, so the progress stays in memory.
beforeEach(() => unsavedDrafts.clear())

describe.each(Object.entries(STUDY_TWO_STOPS))('progress that was stored by %s', (_, study) => {
  test('follows the stops and questions through edits in the editor, also when it is stored again', async () => {
    study()
    const edited = await editInEditor()
    for (const _ of ['before', 'after']) {
      expect(finishedTitles(edited)).toEqual(['Renamed', 'Q'])
      expect(progressOf(edited).current).toBe(question.id)
      expect(findStudiedAnswer(progressOf(edited), stopsOf(edited).at(-1).beats[0]).choice).toBe('B')
      updateLectureStudyProgress(own(edited), () => ({}))
    }
    expect(studyProgressStore.read().lectures).toMatchObject([
      { id: 'lecture:Week 6', finished: ['Sec café/Renamed', 'Later/Q'] },
    ])
  })

  test('follows a stop that is moved to another section in a file without IDs', async () => {
    study()
    const [first, ...rest] = FILE.sections[0].stops
    const moved = await read({
      ...FILE,
      sections: [
        { title: 'A', stops: rest },
        { title: 'B', stops: [first] },
      ],
    })
    expect(finishedTitles(moved)).toEqual(['Q', 'Text café'])
  })

  test('follows a file without IDs that is renamed by hand, but not to another lecture', async () => {
    study()
    expect(finishedTitles(await read({ ...FILE, title: 'Week 6' }))).toEqual(['Text café', 'Q'])
    const other = JSON.parse(JSON.stringify({ ...FILE, title: 'Week 7' }).replace('"Q"', '"Another stop"'))
    expect(progressOf(await read(other))).toBeUndefined()
    expect(progressOf(await read({ ...FILE, id: 'copy', title: 'Week 8' }))).toBeUndefined()
  })

  test('survives when the author adds IDs by hand, or a second stop with the same title', async () => {
    study()
    const [section] = FILE.sections
    const stops = section.stops.map((stop, i) => ({ id: `s${i}`, ...stop }))
    expect(progressOf(await read({ ...FILE, id: 'w5', sections: [{ ...section, stops }] })).finished).toEqual([
      's0',
      's1',
    ])
    const longer = await read({ ...FILE, sections: [section, { title: 'B', stops: [section.stops[0]] }] })
    expect(finishedTitles(longer)).toEqual(['Text café', 'Q'])
  })

  test('reports a finished stop that is gone, and keeps it for the earlier file', async () => {
    study()
    const shorter = await read({ ...FILE, sections: [{ title: 'Sec café', stops: FILE.sections[0].stops.slice(1) }] })
    updateLectureStudyProgress(own(shorter), () => ({}))
    expect(progressOf(shorter)).toMatchObject({
      finished: [question.id],
      removedStops: [{ path: 'Sec café/Text café' }],
    })
    expect(finishedTitles(original)).toEqual(['Text café', 'Q'])
  })
})

test('the progress file of 33e3bca4 has three finished stops of the Chord chapter', async () => {
  expect(importProgress(readFileSync('test/released/33e3bca4-progress.json', 'utf8'))).toEqual([])
  const lecture = await publicLecture('chapter-chord')
  expect(findLectureStudyProgress(studyProgressStore.read(), { isBuiltIn: true, lecture })).toMatchObject({
    finished: ['a-simple-rule', 'adding-a-node', 'a-ring'],
    current: 'adding-a-node-to-the-ring',
    seenQuestions: [stopsOf(lecture)[1].beats[0].id],
  })
})

describe('IDs', () => {
  test('the rules that derive them are frozen', () => {
    expect([
      ...['Week 5 café', 'The node’s keys', '2PC', '一致性', 'Chord 一', ''].map(deriveIdFromTitle),
      deriveIdFromHeadline('question', 'Which node?'),
    ]).toMatchInlineSnapshot(`
      [
        "week-5-cafe",
        "the-nodes-keys",
        "id-v2h53o",
        "id-pz5rky",
        "id-6sh8il",
        "id-ztntfp",
        "question-1cqyown",
      ]
    `)
  })

  test('repeated titles and headlines get distinct IDs, and a written ID is never taken', () => {
    const stop = { title: 'Q', beats: [{ kind: 'question', claim: 'Same', choices: [] }] }
    const sections = [
      { title: 'S', stops: [stop, stop] },
      { title: 'S', stops: [stop, { id: 's-q', title: 'Z', beats: [] }] },
    ]
    const lecture = withLectureIds({ title: '', sections })
    const items = [...lecture.sections, ...stopsOf(lecture), ...stopsOf(lecture).flatMap(({ beats }) => beats)]
    expect(new Set(items.map(({ id }) => id)).size).toBe(9)
    expect(stopsOf(lecture).at(-1).id).toBe('s-q')
  })

  test.each([
    ['repeated', [{ id: 'a' }, { id: 'a' }], 'is already used at sections[0].stops[0].id'],
    ['a number', [{ id: '7' }], 'starting with a letter'],
    ['on a plain screen', [{ beats: [{ id: 'a', claim: 'C' }] }], 'only a question or a task has an ID'],
  ])('a file is refused if an ID is %s', async (_, stops, message) => {
    const sections = [{ title: 'S', stops: stops.map((fields) => ({ ...FILE.sections[0].stops[0], ...fields })) }]
    await expect(read({ ...FILE, sections })).rejects.toThrow(message)
  })
})
