import { type FormEvent, Fragment, type ReactNode, use, useId, useRef, useState } from 'react'
import { useNotices } from '../store/notices.ts'
import styles from './ActionForm.module.css'
import { Button } from './Button.tsx'
import { CloseMoreActions } from './MoreActions.tsx'
import { Popup } from './Popup.tsx'

/** A field of an action's form. Values are text; the caller makes numbers of them. */
export type ActionField = { readonly name: string; readonly label: string; readonly initial: string } & (
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  | { readonly kind: 'choice'; readonly options: readonly Option[] }
  /** `follows`: its value goes with those of the other fields for as long as the user has not typed one. */
  | {
      readonly kind: 'text'
      readonly hint?: string
      readonly follows?: (values: Readonly<Record<string, string>>) => string
      /** Returns a question if the text is ambiguous. The form is submitted only after the answer. */
      readonly ask?: (text: string) => FieldQuestion | undefined
    }
  /** Any number of the options; the value is their list, with commas. */
  | { readonly kind: 'set'; readonly options: readonly string[]; readonly hint?: string }
)

/** A question about the text in a field. The `value` of the chosen answer replaces that text. */
export interface FieldQuestion {
  readonly text: string
  readonly answers: readonly { readonly label: string; readonly value: string }[]
}

/** What a choice offers: a value, which is shown, or a value with the words that are shown for it. */
export type Option = string | { readonly value: string; readonly text: string }

/** A button that asks for what an action needs and then does it. It stays open when the action is refused. */
export function ActionForm({
  label,
  icon,
  fields,
  open,
  onOpenChange,
  submitLabel = () => label,
  onSubmit,
}: {
  label: string
  icon?: ReactNode
  fields: readonly ActionField[]
  open: boolean
  onOpenChange(open: boolean): void
  /** What the button in the form says, where its values decide that. */
  submitLabel?: ((values: Readonly<Record<string, string>>) => string) | undefined
  /** Returns whether it was done. */
  onSubmit(values: Readonly<Record<string, string>>): boolean
}) {
  const id = useId()
  const closeMenu = use(CloseMoreActions)
  const initial = submitLabel(Object.fromEntries(fields.map((field) => [field.name, field.initial])))
  const [words, setWords] = useState(initial)
  const [refusal, setRefusal] = useState<readonly string[]>([])
  const [question, setQuestion] = useState<FieldQuestion & { readonly field: string }>()
  /** The answer that the user chose for each field. */
  const answers = useRef(new Map<string, string>())
  const change = (isOpen: boolean) => {
    if (isOpen) setWords(initial)
    setRefusal([])
    setQuestion(undefined)
    answers.current.clear()
    onOpenChange(isOpen)
  }
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const values = valuesOf(event.currentTarget, fields)
    const [next] = fields.flatMap((field) => {
      const text = values[field.name] ?? ''
      const found = field.kind === 'text' && answers.current.get(field.name) !== text && field.ask?.(text)
      return found ? { ...found, field: field.name } : []
    })
    setQuestion(next)
    if (next !== undefined) return
    if (onSubmit(values)) {
      change(false)
      closeMenu?.()
    } else {
      // Why it was refused is said in the form, beside the values that it is about.
      setRefusal(useNotices.getState().takeRefusal()?.lines ?? [])
    }
  }
  const answer = (form: HTMLFormElement | null, field: string, value: string) => {
    const input = form?.elements.namedItem(field)
    if (!(input instanceof HTMLInputElement)) return
    answers.current.set(field, value)
    input.value = value
    // Fields that follow this one are updated as if the user had typed the answer.
    input.dispatchEvent(new Event('input', { bubbles: true }))
    // The clicked button is about to be unmounted, and the form stays open if the action is refused.
    input.focus()
    form?.requestSubmit()
  }
  const follow = (event: FormEvent<HTMLFormElement>) => {
    setRefusal([])
    setQuestion(undefined)
    const form = event.currentTarget
    const typed = event.target instanceof HTMLInputElement ? event.target : undefined
    if (typed?.type === 'text') typed.dataset.typed = ''
    for (const field of fields) {
      const input = form.elements.namedItem(field.name)
      const isFree = input instanceof HTMLInputElement && input.dataset.typed === undefined
      if (field.kind === 'text' && field.follows && isFree) input.value = field.follows(valuesOf(form, fields))
    }
    setWords(submitLabel(valuesOf(form, fields)))
  }
  return (
    <Popup
      trigger={
        <Button>
          {icon}
          {label}
        </Button>
      }
      side={closeMenu ? 'right' : 'top'}
      align={closeMenu ? 'end' : 'start'}
      open={open}
      onOpenChange={change}
      onCloseAutoFocus={(event) => {
        // Taken back from another form that has it already, the focus would close that one.
        if (document.activeElement !== document.body) event.preventDefault()
      }}
    >
      <form className={styles.form} onSubmit={submit} onInput={follow} aria-label={label}>
        {fields.map((field) =>
          field.kind === 'set' ? (
            <Choices key={field.name} {...field} />
          ) : (
            <Fragment key={field.name}>
              <label htmlFor={`${id} ${field.name}`}>
                <span>{field.label}</span>
                <Control field={field} id={`${id} ${field.name}`} />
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
            {words}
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

function valuesOf(form: HTMLFormElement, fields: readonly ActionField[]): Readonly<Record<string, string>> {
  const data = new FormData(form)
  const textOf = (name: string) =>
    data
      .getAll(name)
      .filter((value) => typeof value === 'string')
      .join(',')
  return Object.fromEntries(fields.map(({ name }) => [name, textOf(name)]))
}

function Choices({ name, label, options, initial, hint }: Extract<ActionField, { kind: 'set' }>) {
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

function Control({ field, id }: { field: Exclude<ActionField, { kind: 'set' }>; id: string }) {
  if (field.kind === 'choice') {
    return (
      <select id={id} name={field.name} defaultValue={field.initial}>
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
    return <input id={id} name={field.name} defaultValue={field.initial} title={field.hint} maxLength={200} required />
  return (
    <input
      id={id}
      name={field.name}
      type="number"
      inputMode="numeric"
      min={field.min}
      max={field.max}
      step={1}
      defaultValue={field.initial}
      required
    />
  )
}
