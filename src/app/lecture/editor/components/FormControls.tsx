import { ArrowDown, ArrowUp } from 'lucide-react'
import { type ChangeEvent, type MouseEvent, useId } from 'react'
import { flushSync } from 'react-dom'
import { Button } from '../../../../ui/controls/Button.tsx'
import { TextTooLongWarning } from '../../../../ui/controls/TextTooLongWarning.tsx'
import { moveDraftItemUpOrDown, removeDraftItemWithUndo } from '../editorActions.ts'
import { editDraft, useLectureEditor } from '../editorStore.ts'
import { findAdjacentDropTarget } from '../model/draftEdits.ts'
import type { DraftItemId, LectureDraft } from '../model/lectureDraft.ts'
import styles from './EditorForm.module.css'

interface TextFieldProps {
  readonly label: string
  readonly hint?: string
  readonly value: string | undefined
  readonly maxLength: number
  /** The number of lines. Without it, the field has one line. */
  readonly rows?: number
  /** Returns the draft with the new text. */
  apply(draft: LectureDraft, text: string): LectureDraft
}

export function LectureEditorTextField({ label, hint, value = '', maxLength, rows, apply }: TextFieldProps) {
  const id = useId()
  const onChange = ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
    editDraft((draft) => apply(draft, target.value), { typedField: id })
  const props = {
    id,
    value,
    'aria-invalid': value.length > maxLength,
    onChange,
    className: styles.input,
    'aria-describedby': hint && `${id}-hint`,
  }
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      {hint && <small id={`${id}-hint`}>{hint}</small>}
      {rows === undefined ? <input {...props} /> : <textarea {...props} rows={rows} />}
      <TextTooLongWarning text={value} maxLength={maxLength} />
    </div>
  )
}

export function LectureEditorSwitch({ label, isOn, onToggle }: { label: string; isOn: boolean; onToggle(): void }) {
  return (
    <button type="button" role="switch" aria-checked={isOn} className={styles.switch} onClick={onToggle}>
      {label}
    </button>
  )
}

/** The buttons that move and remove a section, stop or key step. */
export function MoveAndRemoveButtons({ id, noun, showsNoun }: { id: DraftItemId; noun: string; showsNoun?: boolean }) {
  const draft = useLectureEditor((editor) => editor.draft)
  const moveButton = (direction: -1 | 1) => {
    const label = `Move ${noun} ${direction < 0 ? 'up' : 'down'}`
    const Arrow = direction < 0 ? ArrowUp : ArrowDown
    return (
      <Button
        weight="quiet"
        aria-label={label}
        title={label}
        aria-disabled={draft === undefined || findAdjacentDropTarget(draft, id, direction) === undefined}
        onClick={() => moveDraftItemUpOrDown(id, direction)}
      >
        <Arrow size={16} />
      </Button>
    )
  }
  const remove = ({ currentTarget: button }: MouseEvent) => {
    flushSync(() => removeDraftItemWithUndo(id))
    // If this button was unmounted together with the item, move the focus to the selected row of the outline.
    if (!button.isConnected) document.querySelector<HTMLElement>('[data-select][aria-current="true"]')?.focus()
  }
  return (
    <span className={styles.itemButtons}>
      {moveButton(-1)}
      {moveButton(1)}
      <Button aria-label={`Remove ${noun}`} onClick={remove}>
        {showsNoun ? `Remove ${noun}` : 'Remove'}
      </Button>
    </span>
  )
}
