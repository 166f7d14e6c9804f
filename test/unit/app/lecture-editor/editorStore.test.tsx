/** @module-tag slow */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { listLectureDrafts } from '../../../../src/app/lecture/editor/draftList.ts'
import { findSaveStatus, readStoredDraft } from '../../../../src/app/lecture/editor/draftStorage.ts'
import {
  editDraft,
  editKeyStep,
  redoDraftEdit,
  startDraft,
  undoDraftEdit,
  useLectureEditor,
} from '../../../../src/app/lecture/editor/editorStore.ts'
import { removeDraftItem, updateDraftKeyStep } from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import { restoreOverlongFields, truncateOverlongFields } from '../../../../src/app/lecture/editor/model/longTexts.ts'
import { LECTURE_LIMITS } from '../../../../src/engine/lecture/lectureSchema.ts'
import { parseLectureFile } from '../../../../src/loading/readLecture.ts'
import { withKinds } from '../../../../src/loading/screenKinds.ts'
import { unsavedDrafts } from '../../../../src/store/drafts/DraftStore.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { idOf, outlineOf, sampleDraft } from './sampleDraft.ts'

const editor = useLectureEditor.getState
const typeTitle = (title: string) => editDraft((draft) => ({ ...draft, title }), { typedField: 'title' })
const storedTitle = (id: string) => JSON.parse(readStoredDraft(id).fileText).title

beforeEach(() => {
  localStorage.clear()
  unsavedDrafts.clear()
  useNotices.setState({ notices: [] })
  startDraft({ ...sampleDraft(), title: 'start' })
})

afterEach(() => vi.unstubAllGlobals())

test('undo reverts all typing in one field at once, and a new edit ends the redo history', () => {
  typeTitle('x')
  typeTitle('xy')
  editDraft((draft) => removeDraftItem(draft, idOf(draft, 'A')))
  undoDraftEdit()
  expect([editor().draft.title, outlineOf(editor().draft)]).toEqual(['xy', 'A a123 b4 B C c5'])
  undoDraftEdit()
  expect(storedTitle(editor().draftId)).toBe('start')
  redoDraftEdit()
  expect(editor().draft.title).toBe('xy')
  typeTitle('z')
  redoDraftEdit()
  expect([editor().draft.title, outlineOf(editor().draft)]).toEqual(['z', 'A a123 b4 B C c5'])
})

test('an edit that would make the file invalid is refused with the limit in plain words', () => {
  const { draft } = editor()
  const sections = Array(LECTURE_LIMITS.sections + 1).fill(draft.sections[1])
  expect(editDraft((old) => ({ ...old, sections }))).toBe(false)
  expect(editor().draft).toBe(draft)
  expect(useNotices.getState().notices[0].lines[0]).toBe('Sections: the limit is 50 sections.')
})

test('a key is stored at once, and leaves the other stops and sections as they are', () => {
  const { draft, draftId } = editor()
  editKeyStep(idOf(draft, '4'), { claim: '4x' }, 'headline')
  expect(JSON.parse(readStoredDraft(draftId).fileText).sections[0].stops[1].beats[0].claim).toBe('4x')
  expect(editor().draft.sections[0].stops[0]).toBe(draft.sections[0].stops[0])
  expect(editor().draft.sections[2]).toBe(draft.sections[2])
})

test('typing is refused with the same error as any other edit', () => {
  const { draft } = editor()
  const errorOf = (typedField?: string) => {
    useNotices.setState({ notices: [] })
    expect(editKeyStep(idOf(draft, '4'), { at: 'x'.repeat(100_000) }, typedField)).toBe(false)
    return useNotices.getState().notices[0].lines
  }
  expect(errorOf('field')).toEqual(errorOf())
})

test('typing cannot make a lecture larger than a file may be', () => {
  const { draft } = editor()
  const scenario = { lab: 'chord', actions: [], title: 'x'.repeat(LECTURE_LIMITS.characters) }
  const large = { ...draft.sections[2], stops: [{ ...draft.sections[2].stops[0], scenario }] }
  useLectureEditor.setState({ draft: { ...draft, sections: draft.sections.with(2, large) } })
  expect(editKeyStep(idOf(draft, '4'), { claim: '4x' }, 'headline')).toBe(false)
})

test('texts that are too long are kept and stored, beside a valid file', () => {
  const texts = { notes: 'n'.repeat(3000), question: 'q'.repeat(300) }
  const { id } = editor().draft.sections[0].stops[0].beats[1]
  expect(editDraft((draft) => updateDraftKeyStep(draft, id, texts))).toBe(true)
  expect(truncateOverlongFields(editor().draft).errors).toHaveLength(2)
  const { fileText, longTexts } = readStoredDraft(editor().draftId)
  const { file } = parseLectureFile(fileText)
  const sections = file.sections.map((section) => ({ ...section, stops: section.stops.map(withKinds) }))
  const restored = restoreOverlongFields({ ...file, sections }, longTexts)
  expect(restored.sections[0].stops[0].beats[1]).toMatchObject(texts)
})

test('a draft of an earlier release is listed and read', () => {
  localStorage.setItem('clusterscope.drafts', '[{"id":"1-2","title":"Old","isEdited":true}]')
  localStorage.setItem('clusterscope.draft.1-2', '{"file":{"title":"Old"},"originalClaims":["a"]}')
  expect(listLectureDrafts()[0]).toEqual({ id: '1-2', title: 'Old', isEdited: true })
  expect(readStoredDraft('1-2')).toEqual({ fileText: '{"title":"Old"}', originalClaims: ['a'], longTexts: {} })
})

test('starting another draft keeps a changed draft and discards an unchanged one', () => {
  typeTitle('changed')
  startDraft({ ...sampleDraft(), title: 'unchanged' })
  startDraft({ ...sampleDraft(), title: 'latest' })
  expect(listLectureDrafts().map(({ id }) => storedTitle(id))).toEqual(['latest', 'changed'])
})

test('if the storage is full, the user is told and the draft stays available in this tab', () => {
  const setItem = () => {
    throw new DOMException('full', 'QuotaExceededError')
  }
  vi.stubGlobal('localStorage', { getItem: localStorage.getItem.bind(localStorage), setItem })
  typeTitle('not stored')
  const { draftId } = editor()
  expect(findSaveStatus(draftId)).toBe('refused')
  expect(useNotices.getState().notices).toMatchObject([{ kind: 'error' }])
  startDraft(sampleDraft())
  expect(storedTitle(draftId)).toBe('not stored')
})
