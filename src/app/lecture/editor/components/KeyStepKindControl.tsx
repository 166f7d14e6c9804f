import type { ScreenKind } from '../../../../engine/lecture/lectureKeyStep.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { showDraftNotice } from '../draftNotice.ts'
import { editDraft, undoDraftEdit, useEditorTerms } from '../editorStore.ts'
import { nameEnteredAnswers } from '../model/answerKinds.ts'
import { changeKindOfDraftKeyStep, type FieldsOfScreenKind } from '../model/draftEdits.ts'
import { type DraftKeyStep, type DraftSection, followsQuestion } from '../model/lectureDraft.ts'
import { NEW_QUESTION_CHOICES } from '../model/newScreens.ts'
import styles from './EditorForm.module.css'

/** The label of each kind that the user can choose, and the fields that a screen gets with it. */
const KINDS = {
  plain: { label: 'Plain', fields: { kind: 'plain' } },
  question: { label: 'Question', fields: { kind: 'question', choices: NEW_QUESTION_CHOICES } },
  answer: { label: 'Answer', fields: { kind: 'answer' } },
  task: { label: 'Task', fields: { kind: 'task', task: {} } },
} satisfies Record<Exclude<ScreenKind, 'problem'>, { label: string; fields: FieldsOfScreenKind }>

type ChoosableKind = keyof typeof KINDS

/** Names the user's work that a change of the kind removes. */
function nameRemovedWork(keyStep: DraftKeyStep): string | undefined {
  switch (keyStep.kind) {
    case 'question':
      return nameEnteredAnswers(keyStep)
    case 'task':
      return keyStep.task.goals && 'task'
    case 'plain':
    case 'answer':
    case 'problem':
      return undefined
  }
}

interface Props {
  readonly section: DraftSection
  readonly keyStep: DraftKeyStep
  readonly hasFigure: boolean
}

/** Makes a key step a plain screen, a question, the answer to the question before it, or a task. */
export function KeyStepKindControl({ section, keyStep, hasFigure }: Props) {
  const { screen } = useEditorTerms()
  const { id, kind: current } = keyStep
  const isOffered: Record<ChoosableKind, boolean> = {
    plain: true,
    question: true,
    answer: current === 'answer' || followsQuestion(section, id),
    task: hasFigure,
  }
  const kinds = (Object.keys(KINDS) as ChoosableKind[]).filter((kind) => isOffered[kind])
  const change = (kind: string) => {
    if (kind === current) return
    editDraft((draft) => changeKindOfDraftKeyStep(draft, id, KINDS[kind as ChoosableKind].fields))
    const removed = nameRemovedWork(keyStep)
    if (removed) showDraftNotice(`Removed the ${removed}`, [], { label: 'Undo', run: undoDraftEdit })
  }
  return (
    <div className={styles.kinds}>
      <SegmentedControl
        label={`Kind of ${screen}`}
        options={Object.fromEntries(kinds.map((kind) => [kind, KINDS[kind].label]))}
        value={current}
        onChange={change}
      />
    </div>
  )
}
