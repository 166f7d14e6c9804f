import { findHiddenInputGenerator } from '../../../assignments/hiddenInputGenerators.ts'
import { findHiddenInputFlaw, HIDDEN_INPUT_WARNINGS, withGeneratedInput } from '../../../assignments/hiddenInputs.ts'
import { LECTURE_SCREEN_LIMITS } from '../../../engine/lecture/keyStepSchema.ts'
import type { LectureTask } from '../../../engine/lecture/lectureKeyStep.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import styles from '../../lecture/editor/components/EditorForm.module.css'
import { LectureEditorTextField } from '../../lecture/editor/components/FormControls.tsx'
import { editKeyStep, useLectureEditor } from '../../lecture/editor/editorStore.ts'
import { type DraftItemId, locateDraftItem } from '../../lecture/editor/model/lectureDraft.ts'

/** Edits the second input of a code task. A built-in task can generate one. */
export function HiddenInputFields({ id, task }: { readonly id: DraftItemId; readonly task: LectureTask }) {
  const scenario = useLectureEditor(({ draft }) => draft && locateDraftItem(draft, id)?.stop?.scenario)
  const generate = findHiddenInputGenerator(scenario)
  return (
    <>
      <LectureEditorTextField
        label="Hidden input"
        isPlain
        rows={3}
        value={task.hidden_input}
        maxLength={LECTURE_SCREEN_LIMITS.hiddenInput}
        onType={(text, field) => editKeyStep(id, { task: { ...task, hidden_input: text || undefined } }, field)}
      />
      {findHiddenInputFlaw({ scenario }, task) === 'public' ? (
        <p className={styles.warning}>{HIDDEN_INPUT_WARNINGS.public}</p>
      ) : (
        <p className={styles.note}>
          Students do not get this text. On it, their functions must give the same output as the sample solution.
        </p>
      )}
      {generate && (
        <Button onClick={() => editKeyStep(id, { task: withGeneratedInput(task, generate) })}>
          Generate a new input
        </Button>
      )}
    </>
  )
}
