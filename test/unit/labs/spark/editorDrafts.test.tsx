/** @module-tag slow */
import '../../../support/loadApp.ts'
import { createHash } from 'node:crypto'
import { act, renderHook } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { createFallbackForInvalidProgram } from '../../../../src/labs/spark/editor/refusedProgram.ts'
import { sparkProgramDraftStore } from '../../../../src/labs/spark/editor/sparkProgramDraftStore.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { useCodeDraft } from '../../../../src/ui/code-editor/useCodeDraft.ts'
import { scenarioOf } from '../../app/testLab.ts'

const blank = scenarioOf('spark-new')
const openEditor = () =>
  renderHook(() => useCodeDraft(sparkProgramDraftStore, 'original', { program: 'original' })).result

/** Runs the draft in an editor, as far as the drafts can tell. */
function runDraft(draft) {
  const editor = openEditor()
  const scenario = { ...blank, config: { ...blank.config, program: draft.program, input: { files: draft.files } } }
  act(() => editor.current.edit(() => draft))
  editor.current.finish(() => mainSession.setState({ opened: { source: {}, scenario } }))
}

beforeEach(() => localStorage.clear())

test('an input that is too large for a link stays stored after the run, also with an earlier draft', {
  tags: ['slow'],
}, () => {
  const text = Array.from({ length: 2920 }, (_, n) => createHash('sha512').update(`${n}`).digest('base64')).join('\n')
  const draft = { program: 'edited', files: [{ name: 'large.txt', text }] }
  runDraft(draft)
  const { current } = openEditor()
  expect([current.draft, current.earlierDrafts[0].draft]).toEqual([draft, draft])
})

test('the earlier draft on screen can be deleted, and Undo restores it', () => {
  for (const n of [1, 2]) sparkProgramDraftStore.keepAsEarlier({ program: `draft ${n}` }, n)
  const before = sparkProgramDraftStore.listEarlier()
  const editor = openEditor()
  expect(editor.current.deleteEarlier).toBeUndefined()
  act(() => editor.current.edit(() => before[1].draft))
  act(() => editor.current.deleteEarlier())
  expect([editor.current.draft, sparkProgramDraftStore.listEarlier()]).toEqual([{ program: 'original' }, [before[0]]])
  act(() => editor.current.removal.undo())
  expect([editor.current.draft, editor.current.earlierDrafts]).toEqual([{ program: 'draft 1' }, before])
})

test('a draft is deleted once a link holds its run', () => {
  runDraft({ program: 'edited', files: [{ name: 'small.txt', text: 'a' }] })
  expect(sparkProgramDraftStore.read('original')).toBeUndefined()
})

test('opening a refused program again keeps the unfinished fix', { tags: ['slow'] }, async () => {
  const standIn = await createFallbackForInvalidProgram({
    ...blank,
    config: { ...blank.config, program: 'count(=' },
  })
  const id = standIn.scenario.config.program
  standIn.showEditor()
  expect(sparkProgramDraftStore.read(id)).toEqual({ program: 'count(=' })
  sparkProgramDraftStore.write(id, { program: 'count(' })
  standIn.showEditor()
  expect(sparkProgramDraftStore.read(id)).toEqual({ program: 'count(' })
})
