import { type FormEvent, Fragment, use, useId, useRef, useState } from 'react'
import type { UnvalidatedAction } from '../../engine/scenario/scenario.ts'
import { useNotices } from '../../store/notices.ts'
import { performAction } from '../../store/session/performAction.ts'
import { useAreActionsInWhatIfList } from '../../store/whatIfSlots.ts'
import { BREAKPOINTS } from '../breakpoints.ts'
import { ClockHold } from '../hooks/ClockHold.tsx'
import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { Popup } from '../menus/Popup.tsx'
import styles from './ActionForm.module.css'
import {
  type ActionFormField,
  type ActionFormValues,
  type QuestionAboutAmbiguousInput,
  toActionArguments,
} from './actionFields.ts'
import { Button } from './Button.tsx'
import { CloseMoreActionsMenuContext, useActionFormOpenState } from './openActionForm.ts'
import { handlePasteIntoIntegerField } from './pasteHandlers.ts'
import { createMaxLengthInputValidator } from './TextTooLongWarning.tsx'

export interface ActionFormProps {
  label: string
  fields: readonly ActionFormField[]
  /**
   * Whether the form is open. If omitted, the surrounding `ActionBar` decides, so that only one of its forms is open.
   */
  open?: boolean
  onOpenChange?(open: boolean): void
  /** Returns the label of the submit button, if the label depends on the form's values. */
  submitLabel?(values: ActionFormValues): string
  /**
   * What happens on submit. If it is an action, the form's values are added to it as arguments, and it is performed. If
   * it is a function, it must perform the action itself and return false if the action was rejected.
   */
  onSubmit: UnvalidatedAction | ((values: ActionFormValues) => boolean)
}

/** A button that opens a form for an action's arguments. The form stays open if the action is rejected. */
export function ActionForm({ label, fields, submitLabel = () => label, onSubmit, ...controlled }: ActionFormProps) {
  const { open, onOpenChange } = { ...useActionFormOpenState(label), ...controlled }
  const id = useId()
  const closeMenu = use(CloseMoreActionsMenuContext)
  const isInWhatIfList = useAreActionsInWhatIfList()
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const initial = submitLabel(Object.fromEntries(fields.map((field) => [field.name, field.initial])))
  const [submitText, setSubmitText] = useState<string>()
  const [refusal, setRefusal] = useState<readonly string[]>([])
  const [question, setQuestion] = useState<QuestionAboutAmbiguousInput & { readonly field: string }>()
  /** For each field whose text was ambiguous, the meaning that the user chose when the form asked. */
  const answers = useRef(new Map<string, string>())
  const setOpen = (isOpen: boolean) => {
    setSubmitText(undefined)
    setRefusal([])
    setQuestion(undefined)
    answers.current.clear()
    onOpenChange(isOpen)
  }
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const values = readFormValues(event.currentTarget, fields)
    const [next] = fields.flatMap((field) => {
      const text = values[field.name] ?? ''
      const found = field.kind === 'text' && answers.current.get(field.name) !== text && field.ask?.(text)
      return found ? { ...found, field: field.name } : []
    })
    setQuestion(next)
    if (next !== undefined) return
    const isAccepted =
      typeof onSubmit === 'function'
        ? onSubmit(values)
        : performAction({ ...onSubmit, ...toActionArguments(fields, values) })
    if (isAccepted) {
      setOpen(false)
      closeMenu?.()
    } else {
      // Show the reason for the rejection inside the form, next to the values that caused it.
      setRefusal(useNotices.getState().takeStepError()?.lines ?? [])
    }
  }
  const answer = (form: HTMLFormElement | null, field: string, value: string) => {
    const input = form?.elements.namedItem(field)
    if (!(input instanceof HTMLInputElement)) return
    answers.current.set(field, value)
    input.value = value
    // Fire an input event as if the user had typed the answer, so that fields that are computed from this field are
    // updated.
    input.dispatchEvent(new Event('input', { bubbles: true }))
    // Move the focus to the input, because the clicked button is about to be removed. Otherwise the focus would be lost
    // if the action is refused and the form stays open.
    input.focus()
    form?.requestSubmit()
  }
  const handleInput = (event: FormEvent<HTMLFormElement>) => {
    setRefusal([])
    setQuestion(undefined)
    const form = event.currentTarget
    const typed = event.target instanceof HTMLInputElement ? event.target : undefined
    if (typed?.type === 'text') typed.dataset.typed = ''
    for (const field of fields) {
      const input = form.elements.namedItem(field.name)
      const isUntouched = input instanceof HTMLInputElement && input.dataset.typed === undefined
      if (field.kind === 'text' && field.follows && isUntouched)
        input.value = field.follows(readFormValues(form, fields))
    }
    setSubmitText(submitLabel(readFormValues(form, fields)))
  }
  return (
    <Popup
      trigger={<Button>{label}</Button>}
      side={(closeMenu || isInWhatIfList) && !isNarrow ? 'left' : 'bottom'}
      open={open}
      onOpenChange={setOpen}
      onCloseAutoFocus={(event) => {
        // If another form already has the focus, restoring the focus to this button would close that form.
        if (document.activeElement !== document.body) event.preventDefault()
      }}
    >
      <ClockHold />
      <form className={styles.form} onSubmit={submit} onInput={handleInput} aria-label={label}>
        {fields.map((field) =>
          field.kind === 'set' ? (
            <CheckboxGroup key={field.name} {...field} />
          ) : (
            <Fragment key={field.name}>
              <label htmlFor={`${id} ${field.name}`}>
                <span>{field.label}</span>
                <FieldInput field={field} id={`${id} ${field.name}`} />
              </label>
              {field.kind === 'text' && field.hint && <small className={styles.hint}>{field.hint}</small>}
            </Fragment>
          ),
        )}
        <div className={styles.refusal} role="alert">
          {refusal.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </div>
        {question === undefined ? (
          <Button type="submit" weight="solid">
            {submitText ?? initial}
          </Button>
        ) : (
          <div
            key={question.field}
            ref={focusFirstButton}
            className={styles.question}
            role="group"
            aria-labelledby={`${id}-question`}
          >
            <p id={`${id}-question`}>{question.text}</p>
            {question.answers.map(({ label, value }, i) => (
              <Button
                key={label}
                weight={i === 0 ? 'solid' : 'plain'}
                onClick={({ currentTarget }) => answer(currentTarget.form, question.field, value)}
              >
                {label}
              </Button>
            ))}
          </div>
        )}
      </form>
    </Popup>
  )
}

const focusFirstButton = (element: HTMLElement | null) => element?.querySelector('button')?.focus()

function readFormValues(form: HTMLFormElement, fields: readonly ActionFormField[]): ActionFormValues {
  const data = new FormData(form)
  const textOf = (name: string) =>
    data
      .getAll(name)
      .filter((value) => typeof value === 'string')
      .join(',')
  return Object.fromEntries(fields.map(({ name }) => [name, textOf(name)]))
}

function CheckboxGroup({ name, label, options, initial, hint }: Extract<ActionFormField, { kind: 'set' }>) {
  const chosen = initial.split(',')
  return (
    <fieldset className={styles.choices}>
      <legend>{label}</legend>
      {options.map((option) => (
        <label key={option}>
          <input type="checkbox" name={name} value={option} defaultChecked={chosen.includes(option)} />
          {option}
        </label>
      ))}
      {hint && <small>{hint}</small>}
    </fieldset>
  )
}

function FieldInput({ field, id }: { field: Exclude<ActionFormField, { kind: 'set' }>; id: string }) {
  const common = { id, name: field.name, defaultValue: field.initial }
  if (field.kind === 'choice') {
    return (
      <select {...common}>
        {field.options
          .map((option) => (typeof option === 'string' ? { value: option, text: option } : option))
          .map(({ value, text }) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
      </select>
    )
  }
  if (field.kind === 'text')
    return <input {...common} title={field.hint} onInput={createMaxLengthInputValidator(200)} required />
  return (
    <input
      {...common}
      type="number"
      onPaste={handlePasteIntoIntegerField}
      inputMode="numeric"
      min={field.min}
      max={field.max}
      step={1}
      required
    />
  )
}
