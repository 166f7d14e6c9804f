import { useState } from 'react'
import { LECTURE_SCREEN_LIMITS } from '../../../engine/lecture/keyStepSchema.ts'
import styles from '../../lecture/editor/components/EditorForm.module.css'
import { LectureEditorSwitch, LectureEditorTextField } from '../../lecture/editor/components/FormControls.tsx'
import { editKeyStep } from '../../lecture/editor/editorStore.ts'
import type { DraftKeyStep } from '../../lecture/editor/model/lectureDraft.ts'
import { createSharedSeed } from './assignmentDraft.ts'
import { HiddenInputFields } from './HiddenInputFields.tsx'
import type { AssignmentProblems } from './useAssignmentProblems.ts'

interface Props {
  readonly keyStep: DraftKeyStep

  readonly problems: AssignmentProblems
}

/** The editor's fields that only an assignment's item has, and the reasons why the item cannot be handed out. */
export function AssignmentItemFields({ keyStep, problems }: Props) {
  const { id, at, points = 1 } = keyStep
  const reasons = problems.filter(({ itemId }) => itemId === id).map(({ reason }) => reason)
  return (
    <>
      {reasons.length > 0 && (
        <p className={styles.warning} role="alert">
          <b>This item is not ready to hand out.</b> {reasons.join(' ')}
        </p>
      )}
      <PointsField points={points} onChange={(changed, field) => editKeyStep(id, { points: changed }, field)} />
      {keyStep.kind === 'problem' && !keyStep.own_problem && (
        <div className={styles.group}>
          <LectureEditorSwitch
            label="Personal numbers"
            isOn={at === ''}
            onToggle={() => editKeyStep(id, { at: at === '' ? createSharedSeed() : '' })}
          />
          <p className={styles.note}>
            {at === '' ? 'The numbers follow from the student’s ID.' : 'Every student gets the numbers in the preview.'}
          </p>
        </div>
      )}
      {keyStep.kind === 'task' && keyStep.task.functions && <HiddenInputFields id={id} task={keyStep.task} />}
    </>
  )
}

function PointsField({ points, onChange }: { points: number; onChange(points: number, typedField: string): void }) {
  // The typed text stays as long as it means the points, so that the user can type the "1." of "1.5".
  const [typed, setTyped] = useState<string>()
  const parse = (text: string) => Number(text.replace(',', '.'))
  const type = (text: string, field: string) => {
    if (!/^(\d+([.,]\d{0,2})?)?$/.test(text) || parse(text) > LECTURE_SCREEN_LIMITS.points) return
    setTyped(text)
    onChange(parse(text), field)
  }
  const value = typed !== undefined && parse(typed) === points ? typed : String(points)
  return <LectureEditorTextField label="Points" isPlain value={value} maxLength={Infinity} onType={type} />
}
