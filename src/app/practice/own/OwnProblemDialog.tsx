import { type ReactElement, useEffect, useId, useMemo, useRef, useState } from 'react'
import type { OwnProblem } from '../../../engine/lecture/ownProblem.ts'
import { findById } from '../../../engine/text/collections.ts'
import {
  changeExerciseField,
  type ExerciseDefinition,
  type ExerciseType,
  type ProblemFieldTexts,
  solveTypedProblem,
} from '../../../problems/definition.ts'
import { EXERCISE_TYPES } from '../../../problems/exerciseTypes.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useValueAfterTyping } from '../../../ui/hooks/useValueAfterTyping.ts'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { ProblemValuesForm } from '../ProblemValuesForm.tsx'
import styles from './OwnProblem.module.css'
import { OwnProblemTaskFields } from './OwnProblemTaskFields.tsx'
import { createOwnProblem, selectFieldTexts, type TaskChoices } from './ownProblemDraft.ts'

interface Props {
  /** The problem to change, or the problem whose values a new one starts with. */
  readonly initial: { readonly typeId: string; readonly own: OwnProblem } | undefined
  readonly isNew: boolean
  /** Returns whether the draft has accepted the problem. */
  onSave(type: ExerciseType, own: OwnProblem): boolean
  onClose(): void
}

/** The editor's form for a problem with own values. The types of one topic share their values, such as a ring. */
export function OwnProblemDialog({ initial, isNew, onSave, onClose }: Props): ReactElement {
  const [type, setType] = useState(
    () => (findById(EXERCISE_TYPES, initial?.typeId) ?? EXERCISE_TYPES[0]) as ExerciseType,
  )
  const [textsByTopic, setTextsByTopic] = useState({ [type.topic]: initial?.own.values })
  const [choices, setChoices] = useState<TaskChoices>((!isNew && initial?.own) || {})
  const [loaded, setLoaded] = useState<{ type: ExerciseType; definition?: ExerciseDefinition }>()
  const [status, setStatus] = useState('')
  const select = useRef<HTMLSelectElement>(null)
  const selectId = useId()
  useEffect(() => {
    let isCurrent = true
    const show = (definition?: ExerciseDefinition) => isCurrent && setLoaded({ type, definition })
    type.loadExercise().then(show, () => show())
    return () => {
      isCurrent = false
    }
  }, [type])

  function save(own: OwnProblem, addsAnother: boolean): void {
    if (!onSave(type, own) || !addsAnother) return onClose()
    setChoices({})
    setStatus(`Added “${type.title}”. The values stay for the next problem.`)
    select.current?.focus()
  }

  return (
    <Dialog title="Problem with your own values" className={styles.dialog} onClose={onClose}>
      <div className={styles.form}>
        <div className={styles.field}>
          <label htmlFor={selectId}>Type of problem</label>
          <select
            ref={select}
            id={selectId}
            value={type.id}
            onChange={({ target }) => {
              setType(findById(EXERCISE_TYPES, target.value) ?? type)
              setChoices({})
              setStatus('')
            }}
          >
            {EXERCISE_TYPES.toSorted(byTopic).map(({ id, topic, title }) => (
              <option key={id} value={id}>{`${topic}: ${title}`}</option>
            ))}
          </select>
          <p role="status">{status}</p>
        </div>
        {loaded?.type !== type ? null : loaded.definition ? (
          <FormOfType
            key={type.id}
            definition={loaded.definition}
            typed={textsByTopic[type.topic]}
            choices={choices}
            isNew={isNew}
            onType={(texts) => setTextsByTopic((old) => ({ ...old, [type.topic]: { ...old[type.topic], ...texts } }))}
            onChoose={setChoices}
            onSave={save}
          />
        ) : (
          <p role="alert">Could not load this type of problem. Check your connection, then reload the page.</p>
        )}
      </div>
    </Dialog>
  )
}

const findTopicPosition = (type: ExerciseType) => EXERCISE_TYPES.findIndex(({ topic }) => topic === type.topic)
const byTopic = (a: ExerciseType, b: ExerciseType) => findTopicPosition(a) - findTopicPosition(b)

interface FormProps {
  readonly definition: ExerciseDefinition
  /** The texts that replace those of the type's example. */
  readonly typed: ProblemFieldTexts | undefined
  readonly choices: TaskChoices
  readonly isNew: boolean
  onType(changed: ProblemFieldTexts): void
  onChoose(choices: TaskChoices): void
  onSave(own: OwnProblem, addsAnother: boolean): void
}

function FormOfType({ definition, typed, choices, isNew, onType, onChoose, onSave }: FormProps): ReactElement {
  const texts = useMemo(() => selectFieldTexts(definition, { ...definition.example, ...typed }), [definition, typed])
  const solvedTexts = useValueAfterTyping(texts)
  const { problem, ...failure } = useMemo(() => solveTypedProblem(definition, solvedTexts), [definition, solvedTexts])
  const own = problem && createOwnProblem(solvedTexts, problem, choices)
  // The parts are chosen by their position, which would name other parts after their number has changed.
  const partCount = useRef(problem?.parts.length)
  useEffect(() => {
    if (problem === undefined || problem.parts.length === partCount.current) return
    partCount.current = problem.parts.length
    if (choices.parts) onChoose({ ...choices, parts: undefined })
  }, [problem, choices, onChoose])

  function change(name: string, text: string): void {
    const changed = Object.entries(changeExerciseField(definition, texts, name, text))
    onType(Object.fromEntries(changed.filter(([field, value]) => value !== texts[field])))
  }

  function save(addsAnother: boolean): void {
    // The user may click before the latest keystroke has been solved.
    const latest = solveTypedProblem(definition, texts).problem
    const created = latest && createOwnProblem(texts, latest, choices)
    if (created?.ok) onSave(created.value, addsAnother)
  }

  const isInvalid = texts === solvedTexts && !own?.ok
  return (
    <>
      <ProblemValuesForm definition={definition} texts={texts} failure={failure} onChange={change} />
      {problem && <OwnProblemTaskFields problem={problem} choices={choices} onChange={onChoose} />}
      <footer>
        <p className={styles.error} aria-live="polite">
          {own?.ok === false && own.error}
        </p>
        {isNew && (
          <Button disabled={isInvalid} onClick={() => save(true)}>
            Add and write another
          </Button>
        )}
        <Button weight="solid" disabled={isInvalid} onClick={() => save(false)}>
          {isNew ? 'Add' : 'Save'}
        </Button>
      </footer>
    </>
  )
}
