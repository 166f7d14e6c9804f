import { expect, test, vi } from 'vitest'
import { addStroke, BOARD_SCREEN, clearInk, readStrokes, undoInk } from '../../../src/app/ink/inkStorage.ts'
import { useLecture } from '../../../src/app/lecture/lectureStore.ts'

vi.mock('../../../src/store/drafts/isStorageShared.ts', () => ({ isStorageShared: true }))

const STROKE = { points: [[1, 2, 0.5]], window: { width: 10, height: 10 }, anchors: [] }
const stop = { id: 'solution', kind: 'text', title: 'Solution', optional: true, beats: [{ kind: 'plain', claim: '' }] }
const at = (screen: string) => ({ document: 'lecture/own', screen })
useLecture.setState({ lecture: { id: 'own', title: 'Own', sections: [{ id: 's', title: 'S', stops: [stop] }] } })

test('the board of a private lecture is saved without a password', () => {
  addStroke(at(BOARD_SCREEN), STROKE)
  expect(JSON.parse(localStorage.getItem(`clusterscope.ink.lecture/own#${BOARD_SCREEN}`))).toEqual([STROKE])
})

test('without the password, neither Undo nor Clear deletes encrypted ink', () => {
  const [key, encrypted] = ['clusterscope.ink.lecture/own#solution/1', 'clusterscope-encrypted/1:00.00:AAAA']
  localStorage.setItem(key, encrypted)
  addStroke(at('solution/1'), STROKE)
  undoInk(at('solution/1'))
  expect(readStrokes(at('solution/1'))).toEqual([])
  clearInk(at('solution/1'), 'document')
  expect(localStorage.getItem(key)).toBe(encrypted)
})
