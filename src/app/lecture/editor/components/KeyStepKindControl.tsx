import type { LectureKeyStep } from '../../../../engine/lecture/lectureKeyStep.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { showDraftNotice } from '../draftNotice.ts'
import { editKeyStep, undoDraftEdit } from '../editorStore.ts'
import { type DraftKeyStep, type DraftSection, followsQuestion } from '../model/lectureDraft.ts'
import { NEW_QUESTION_CHOICES } from '../model/newScreens.ts'
import styles from './EditorForm.module.css'

const FIELDS_BY_KIND: Readonly<Record<string, Partial<LectureKeyStep>>> = {
  Question: { choices: NEW_QUESTION_CHOICES },
  Answer: { answer: true },
  Task: { task: {} },
}

interface Props {
  readonly section: DraftSection
  readonly keyStep: DraftKeyStep
  readonly hasFigure: boolean
}

/** Makes a key step a plain screen, a question, the answer to the question before it, or a task. */
export function KeyStepKindControl({ section, keyStep, hasFigure }: Props) {
  const { id, choices, answer, task } = keyStep
  const current = choices ? 'Question' : answer ? 'Answer' : task ? 'Task' : 'Plain'
  const kinds = ['Plain', 'Question', (answer || followsQuestion(section, id)) && 'Answer', hasFigure && 'Task']
  const change = (kind: string) => {
    if (kind === current) return
    editKeyStep(id, { choices: undefined, answer: undefined, task: undefined, ...FIELDS_BY_KIND[kind] })
    if (choices?.some(({ text }) => text) || task?.goals) {
      showDraftNotice(`Removed the ${choices ? 'choices' : 'task'}`, [], { label: 'Undo', run: undoDraftEdit })
    }
  }
  return (
    <div className={styles.kinds}>
      <SegmentedControl
        label="Kind of screen"
        options={Object.fromEntries(kinds.flatMap((kind) => (kind ? [[kind, kind]] : [])))}
        value={current}
        onChange={change}
      />
    </div>
  )
}
