import { formatModelEntry } from '../../../engine/lecture/questionEntry.ts'
import { showDraftNotice } from './draftNotice.ts'
import { editDraft, undoDraftEdit, useLectureEditor } from './editorStore.ts'
import { type DraftItemId, type LectureDraft, locateDraftItem } from './model/lectureDraft.ts'

/** Returns the user's work that depends on the kind of screen or answer, by its name. Empty fields are falsy. */
function readWorkOfKind(id: DraftItemId): Record<string, string | boolean | undefined> {
  const { draft } = useLectureEditor.getState()
  const keyStep = draft && locateDraftItem(draft, id)?.keyStep
  const { choices = [], entry } = keyStep?.kind === 'question' ? keyStep : {}
  return {
    'the choices': choices.some(({ text, explanation }) => text || explanation),
    'the correct answer': entry && formatModelEntry(entry),
    'the task': keyStep?.kind === 'task' && Object.values(keyStep.task).some(Boolean),
    'the question for the class': keyStep?.question,
  }
}

/** Changes a key step's kind of screen or answer, and says which of the user's work the new kind does not use. */
export function changeKindWithNotice(id: DraftItemId, change: (draft: LectureDraft) => LectureDraft): void {
  const before = readWorkOfKind(id)
  if (!editDraft(change)) return
  const after = readWorkOfKind(id)
  const unused = Object.keys(before).filter((name) => before[name] && before[name] !== after[name])
  if (unused.length === 0) return
  const hint = 'Switch back now to restore your work.'
  showDraftNotice(`Removed ${unused.join(' and ')}`, [hint], { label: 'Undo', run: undoDraftEdit })
}
