import { type ReactElement, type ReactNode, useMemo, useState } from 'react'
import { ValuesForm } from '../../labs/ValuesForm.tsx'
import { type FormDefinition, fillFields, type ProblemFieldTexts, readForm } from '../../problems/definition.ts'
import type { ScenarioDocument } from '../../problems/system.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useValueAfterTyping } from '../../ui/hooks/useValueAfterTyping.ts'
import { Dialog } from '../dialogs/Dialog.tsx'
import styles from './OwnSystem.module.css'

interface Props {
  readonly title: string
  readonly form: FormDefinition<ScenarioDocument>
  /** The texts that the form starts with. The other fields get proposals. */
  readonly initial: ProblemFieldTexts
  readonly submitLabel: string
  /** A further button. */
  readonly children?: ReactNode
  onChange?(name: string, typed: ProblemFieldTexts): void
  /** Called only if the lesson accepts the values. */
  onSubmit(scenario: ScenarioDocument, typed: ProblemFieldTexts): void
  onClose?(): void
}

/** Asks for the system on which a lesson runs, and for the lesson's node, key or task. */
export function LessonValuesDialog(props: Props): ReactElement {
  const { title, form, initial, submitLabel, children, onChange, onSubmit, onClose } = props
  const [typed, setTyped] = useState(initial)
  const [isTyping, setIsTyping] = useState(false)
  const texts = useMemo(() => fillFields(form, typed), [form, typed])
  const checkedTexts = useValueAfterTyping(texts, isTyping)
  const result = useMemo(() => readForm(form, checkedTexts), [form, checkedTexts])

  function submit(): void {
    setIsTyping(false)
    // The user may click before the latest keystroke has been checked.
    const { value } = readForm(form, texts)
    if (value) onSubmit(value, typed)
  }

  return (
    <Dialog title={title} onClose={onClose}>
      <div className={styles.form}>
        <ValuesForm
          definition={form}
          texts={texts}
          failure={result}
          onChange={(name, text, isTyped) => {
            const changed = { ...typed, [name]: text }
            setTyped(changed)
            setIsTyping(isTyped)
            onChange?.(name, changed)
          }}
          onSubmit={submit}
        />
      </div>
      <div className={styles.footer}>
        <p role="status">{result.value && String(result.value.title)}</p>
        {children}
        <Button weight="solid" onClick={submit}>
          {submitLabel}
        </Button>
      </div>
    </Dialog>
  )
}
