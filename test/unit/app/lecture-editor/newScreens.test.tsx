/** @module-tag slow */
import { withKinds } from '../../../../src/loading/screenKinds.ts'
import '../../../support/loadApp.ts'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { addStroke, readStrokes } from '../../../../src/app/ink/inkStorage.ts'
import { nameLectureDocument, nameLectureScreen } from '../../../../src/app/ink/screenNames.ts'
import { changeKindWithNotice } from '../../../../src/app/lecture/editor/changeKind.ts'
import { readStoredDraft } from '../../../../src/app/lecture/editor/draftStorage.ts'
import { editDraft, editKeyStep, startDraft, useLectureEditor } from '../../../../src/app/lecture/editor/editorStore.ts'
import { addStepToDraft, addStopToDraft } from '../../../../src/app/lecture/editor/model/addStop.ts'
import {
  changeAnswerKindOfDraftKeyStep,
  changeKindOfDraftKeyStep,
  moveDraftItem,
  removeDraftItem,
} from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import {
  createDraftLectureStop,
  createLectureDraft,
  draftToLecture,
  EMPTY_LECTURE,
  locateDraftItem,
} from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { restoreOverlongFields } from '../../../../src/app/lecture/editor/model/longTexts.ts'
import {
  NEW_PRACTICE_STOP,
  NEW_QUESTION_CHOICES,
  NEW_QUESTION_STOP,
  NEW_TEXT_STOP,
} from '../../../../src/app/lecture/editor/model/newScreens.ts'
import { readLecture } from '../../../../src/loading/readLecture.ts'
import { PROBLEM_TYPES } from '../../../../src/problems/problemTypes.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { idOf, outlineOf, sampleDraft, sampleStop } from './sampleDraft.ts'

const editor = useLectureEditor.getState
const id = (name: string) => idOf(editor().draft, name)
const screen = (claim: string, fields = {}) => ({ at: '', claim, check: [], ...fields })
const TASK = { hints: ['Think.'], solution: { at: 'n=3' } }

/** Reads the stored draft as the editor does after a reload. */
async function reload() {
  const { fileText, longTexts } = readStoredDraft(editor().draftId)
  const problemTypes = PROBLEM_TYPES.map((type) => type.id)
  const read = await readLecture(fileText, { scenarios: [], pages: ['a/b'], problemTypes, loadKeySteps: vi.fn() })
  if (read.ok === false) throw new Error(JSON.stringify(read.errors))
  return restoreOverlongFields(read.lecture, longTexts).sections.flatMap(({ stops }) => stops)
}

const storedAnswers = async () =>
  (await reload()).flatMap(({ beats }) => beats.filter(({ kind }) => kind === 'answer').map(({ claim }) => claim))

beforeEach(() => {
  localStorage.clear()
  const stops = [
    { title: 'ask', text: true as const, beats: [screen('Q', { choices: NEW_QUESTION_CHOICES })] },
    {
      title: 'show',
      page: 'a/b',
      beats: [screen('A1', { answer: true }), screen('A2', { answer: true }), screen('T', { task: TASK })],
    },
  ]
  startDraft(
    createLectureDraft({
      ...EMPTY_LECTURE,
      sections: [
        { title: 'S', stops: stops.map(withKinds) },
        { title: 'Other', stops: [] },
      ],
    }),
  )
})

test('each new kind of stop can be stored and read again before the user has filled it in', async () => {
  for (const stop of [NEW_TEXT_STOP, NEW_QUESTION_STOP, NEW_PRACTICE_STOP]) {
    editDraft((draft) => addStopToDraft(draft, createDraftLectureStop(stop), id('Other')))
  }
  expect((await reload()).slice(2)).toMatchObject([NEW_TEXT_STOP, NEW_QUESTION_STOP, NEW_PRACTICE_STOP])
})

test('an answer that is moved away from its question is stored as a plain screen until it is moved back', async () => {
  const move = (name: string, target: string) =>
    editDraft((draft) => moveDraftItem(draft, id(name), { id: id(target), side: 'after' }))
  move('show', 'Other')
  expect(await storedAnswers()).toEqual([])
  move('show', 'ask')
  expect(await storedAnswers()).toEqual(['A1', 'A2'])
  move('A2', 'T')
  expect(await storedAnswers()).toEqual(['A1'])
  editDraft((draft) => removeDraftItem(draft, id('Q')))
  expect(await storedAnswers()).toEqual([])
})

test('an edit that leaves a question without a correct choice is refused', async () => {
  expect(editKeyStep(id('Q'), { choices: NEW_QUESTION_CHOICES.slice(1) })).toBe(false)
  expect((await reload())[0].beats[0].choices).toEqual(NEW_QUESTION_CHOICES)
})

test('a change of the kind keeps the headline and the body, and stores no field of the old kind', async () => {
  editKeyStep(id('T'), { body: { paragraph: 'Why?' }, notes: 'Ask first.' })
  editDraft((draft) => changeKindOfDraftKeyStep(draft, id('T'), 'plain'))
  const [, show] = await reload()
  expect(show.beats[2]).toEqual(screen('T', { kind: 'plain', body: { paragraph: 'Why?' }, notes: 'Ask first.' }))
})

test('a screen keeps its ink when the user types in its headline', () => {
  const locate = () => ({
    document: nameLectureDocument(editor().draft),
    screen: nameLectureScreen(draftToLecture(editor().draft), { section: 0, stop: 1, keyStep: 0 }),
  })
  addStroke(locate(), { points: [[1, 2, 0.5]], window: { width: 10, height: 10 }, anchors: [] })
  expect(editKeyStep(id('A1'), { claim: 'Edited' }, 'headline')).toBe(true)
  expect(readStrokes(locate())).toHaveLength(1)
})

describe('switching a kind and back', () => {
  const keyStep = (name: string) => locateDraftItem(editor().draft, id(name)).keyStep
  const setKind = (name: string, kind) =>
    changeKindWithNotice(id(name), (draft) => changeKindOfDraftKeyStep(draft, id(name), kind))
  const setAnswerKind = (kind) =>
    changeKindWithNotice(id('Q'), (draft) => changeAnswerKindOfDraftKeyStep(draft, id('Q'), kind))
  const choicesWith = (...correct: string[]) =>
    ['a', 'b', 'c'].map((text) => ({ text, explanation: `why ${text}`, correct: correct.includes(text) || undefined }))
  const notice = () => useNotices.getState().notices.at(-1)?.title
  const ANSWERS = {
    choice: { choices: choicesWith('b') },
    selectAll: { choices: choicesWith('a', 'c'), select_all: true },
    number: { choices: [], entry: { kind: 'number', correct: 5, tolerance: 1, unit: 'ms', explanation: 'Why.' } },
    list: { choices: [], entry: { kind: 'list', correct: [3, 1] } },
    set: { choices: [], entry: { kind: 'set', correct: [2, 4] } },
    text: { choices: [], entry: { kind: 'text', correct: ['quorum', 'majority'] } },
    written: { choices: [], entry: { kind: 'written', correct: 'A model answer.' } },
  }

  test.each(Object.entries(ANSWERS))('keeps an answer of the kind %s', async (kind, answer) => {
    setAnswerKind(kind)
    editKeyStep(id('Q'), answer)
    const [before] = await reload()
    for (const other of Object.keys(ANSWERS).filter((name) => name !== kind)) setAnswerKind(other)
    for (const other of ['plain', 'question']) setKind('Q', other)
    setAnswerKind(kind)
    expect((await reload())[0]).toEqual(before)
    for (const other of ['plain', 'question']) setKind('Q', other)
    expect((await reload())[0]).toEqual(before)
  })

  test('keeps a choice that was reworded in between, and follows a new correct choice', () => {
    editKeyStep(id('Q'), ANSWERS.selectAll)
    setAnswerKind('choice')
    expect(keyStep('Q').choices).toEqual(choicesWith('a'))
    editKeyStep(id('Q'), { choices: choicesWith('a').with(2, { text: 'C', explanation: '' }) })
    setAnswerKind('selectAll')
    expect(keyStep('Q').choices.filter(({ correct }) => correct)).toMatchObject([{ text: 'a' }, { text: 'C' }])
    setAnswerKind('choice')
    editKeyStep(id('Q'), ANSWERS.choice)
    setAnswerKind('selectAll')
    expect(keyStep('Q').choices).toEqual(choicesWith('b'))
  })

  test('keeps a task and the question for the class, and says that they are not in use', () => {
    editKeyStep(id('T'), { question: 'Why?' })
    setKind('T', 'question')
    expect(notice()).toMatchInlineSnapshot(`"Removed the task and the question for the class"`)
    expect(keyStep('T').question).toBeUndefined()
    setKind('T', 'plain')
    setKind('T', 'task')
    expect(keyStep('T')).toMatchObject({ task: TASK, question: 'Why?' })
  })

  test('leaves the answer of the other kind out of the lecture', () => {
    editKeyStep(id('Q'), ANSWERS.text)
    setKind('Q', 'plain')
    expect(notice()).toMatchInlineSnapshot(`"Removed the correct answer"`)
    expect(JSON.stringify(draftToLecture(editor().draft))).not.toContain('majority')
  })
})

test('long texts in the new fields survive a reload, and blank lines are not stored', async () => {
  const long = 'x'.repeat(2000)
  const choices = NEW_QUESTION_CHOICES.with(1, { text: long, explanation: `${long}y` })
  editKeyStep(id('Q'), { choices, body: { paragraph: long, code: long, list: ['', 'short', long, ' '] } })
  editKeyStep(id('T'), { task: { ...TASK, hints: ['', long] } })
  const [ask, show] = await reload()
  expect(ask.beats[0]).toMatchObject({ choices, body: { paragraph: long, code: long, list: ['short', long] } })
  expect(show.beats[2].task).toEqual({ ...TASK, hints: [long] })
})

test('the long texts of a draft from the previous release keep their fields', () => {
  const { sections } = restoreOverlongFields(draftToLecture(sampleDraft()), { 10: 'long' })
  expect(sections[0].stops[0].beats.map(({ claim }) => claim)).toEqual(['1', 'long', '3'])
})

test('several key steps of the selected run join its stop in their order', () => {
  const draft = sampleDraft()
  const added = createDraftLectureStop(sampleStop('a', '8', '9'))
  expect(outlineOf(addStepToDraft(draft, added, idOf(draft, '1')))).toBe('A a18923 b4 B C c5')
})
