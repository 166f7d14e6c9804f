import type { ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { LECTURE_LIMITS } from '../../../../engine/lecture/lectureSchema.ts'
import { SCENARIO_LIMITS } from '../../../../engine/scenario/schema.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { chooseReplacementOfPdf } from '../draftCommands.ts'
import { duplicateDraftStop } from '../editorActions.ts'
import { editDraft, editKeyStep } from '../editorStore.ts'
import { updateDraftStop } from '../model/draftEdits.ts'
import type { DraftKeyStep, DraftLectureStop } from '../model/lectureDraft.ts'
import form from './EditorForm.module.css'
import { LectureEditorCheckbox, LectureEditorTextField, MoveAndRemoveButtons } from './FormControls.tsx'
import styles from './PdfPageForm.module.css'

interface Props {
  readonly stop: DraftLectureStop & { readonly kind: 'pdf' }
  readonly keyStep: DraftKeyStep
}

export function PdfPageForm({ stop, keyStep }: Props): ReactElement {
  const { id, title, optional, pdf } = stop
  function duplicate(): void {
    flushSync(() => duplicateDraftStop(stop))
    // The copy has a form of its own, so this button is unmounted.
    document.querySelector<HTMLElement>('[data-select][aria-current="true"]')?.focus()
  }
  return (
    <>
      <div className={form.heading}>
        <h2>Page {pdf.page}</h2>
        <MoveAndRemoveButtons id={id} noun="page" />
      </div>
      <LectureEditorTextField
        label="Title"
        isPlain
        hint="for the outline"
        value={title}
        maxLength={LECTURE_LIMITS.title}
        onType={(text, typedField) => editDraft((draft) => updateDraftStop(draft, id, { title: text }), { typedField })}
      />
      <LectureEditorTextField
        label="Speaker notes"
        hint="never projected"
        rows={6}
        value={keyStep.notes}
        maxLength={SCENARIO_LIMITS.text}
        onType={(text, field) => editKeyStep(keyStep.id, { notes: text || undefined }, field)}
      />
      <div className={form.group}>
        <LectureEditorCheckbox
          label="Skip this page, also in students’ files"
          isChecked={optional === true}
          onChange={(isSkipped) =>
            editDraft((draft) => updateDraftStop(draft, id, { optional: isSkipped || undefined }))
          }
        />
      </div>
      <div className={styles.replace}>
        <Button onClick={duplicate}>Duplicate page</Button>
        <Button onClick={() => chooseReplacementOfPdf(pdf.file)}>Replace the PDF…</Button>
        <small className={form.note}>Your runs, questions and notes stay with their pages.</small>
      </div>
    </>
  )
}
