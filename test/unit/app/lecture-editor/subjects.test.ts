import { expect, test } from 'vitest'
import { rewordKeyStep } from '../../../../src/app/lecture/editor/model/headlineMarkup.ts'
import { areSameKeySteps } from '../../../../src/narration/story/editDescription.ts'
import { completeSubjectsForFile } from '../../../../src/upgrade/subjectsOfHeadline.ts'

const OLD_KEY_STEP = { at: 'end', claim: 'At the barrier, reducer 1 has all pairs of “be”.', check: [] }
const SUBJECTS = { keys: ['be'], parts: ['reduce 1', 'output 1', 'barrier'] }

test('a translated headline keeps the subjects of the English headline', () => {
  expect(rewordKeyStep('mapreduce', OLD_KEY_STEP, 'Alle Paare sind angekommen.').subjects).toEqual(SUBJECTS)
})

test('a new key replaces only the old key', () => {
  const { subjects } = rewordKeyStep('mapreduce', { ...OLD_KEY_STEP, subjects: SUBJECTS }, 'Follow “not”.')
  expect(subjects).toEqual({ ...SUBJECTS, keys: ['not'] })
})

test('a lab whose figure uses no subjects gets none', () => {
  expect(rewordKeyStep('raft', OLD_KEY_STEP, '[S1] is the leader.').subjects).toBeUndefined()
})

test('a copy without subjects equals its original, but a copy with other subjects does not', () => {
  const original = [{ ...OLD_KEY_STEP, subjects: SUBJECTS }]
  expect(areSameKeySteps([OLD_KEY_STEP], original)).toBe(true)
  expect(areSameKeySteps([{ ...OLD_KEY_STEP, subjects: {} }], original)).toBe(false)
})

test('an exported story step keeps the nodes of its headline, and no key that the format would refuse', () => {
  const keyStep = { at: '', claim: 'Node 58 crashes.', check: [], subjects: {} }
  expect(completeSubjectsForFile('chord', keyStep)).toEqual({ nodes: [58] })
  const subjects = { keys: ['a'.repeat(201)] }
  expect(completeSubjectsForFile('mapreduce', { ...keyStep, subjects })).toEqual({ keys: [] })
})
