import { type ReactElement, useEffect, useId, useMemo, useRef, useState } from 'react'
import type { OwnProblem } from '../../../engine/lecture/ownProblem.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { findById } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { ValuesForm } from '../../../labs/ValuesForm.tsx'
import { type ExerciseType, fillFields, solveTypedProblem, withFallbackTexts } from '../../../problems/definition.ts'
import { EXERCISE_TYPES } from '../../../problems/exerciseTypes.ts'
import { locateProblemType } from '../../../problems/ownValuesPages.ts'
import { SYSTEM_LOADERS } from '../../../problems/systems.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useValueAfterTyping } from '../../../ui/hooks/useValueAfterTyping.ts'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { useDraftSystems } from '../../lecture/editor/useDraftSystems.ts'
import styles from './OwnProblem.module.css'
import { OwnProblemTaskFields } from './OwnProblemTaskFields.tsx'
import { createOwnProblem, type ProblemUse, type TaskChoices } from './ownProblemDraft.ts'
import type { ProblemToAdd } from './problemStops.ts'
import {
  type LoadedProblemType,
  type ProblemValuesOptions,
  type TypedFields,
  useProblemValues,
} from './useProblemValues.ts'

const USE_NOUNS: Readonly<Record<ProblemUse, string>> = { solution: 'a solution', run: 'a run', question: 'a question' }

interface Props {
  /** The problem to change, or the problem whose type and values a new one starts with. */
  readonly initial: { readonly typeId: string; readonly own: OwnProblem } | undefined
  /** The ways to add a new problem. Undefined if the dialog changes `initial`. */
  readonly uses?: readonly ProblemUse[]
  /** Returns whether the draft has accepted the problem. */
  onSave(problem: ProblemToAdd): Promise<boolean> | boolean
  onClose(): void
}

async function loadProblemType(type: ExerciseType): Promise<LoadedProblemType> {
  const { topic } = locateProblemType(type.id).page
  const [definition, system] = await Promise.all([type.loadExercise(), SYSTEM_LOADERS[topic]?.()])
  return { topic, definition, system }
}

/** The editor's form for a problem with own values. After adding a problem, it stays open with the same system. */
export function OwnProblemDialog({ initial, uses, onSave, onClose }: Props): ReactElement {
  const isNew = uses !== undefined
  const [first] = useState(initial)
  const [type, setType] = useState(() => (findById(EXERCISE_TYPES, first?.typeId) ?? EXERCISE_TYPES[0]) as ExerciseType)
  const draftSystems = useDraftSystems()
  const [typed, setTyped] = useState<TypedFields>(new Map())
  const [choices, setChoices] = useState<TaskChoices>((!isNew && first?.own) || {})
  const [loaded, setLoaded] = useState<{ type: ExerciseType; parts?: LoadedProblemType }>()
  const [status, setStatus] = useState('')
  const selectId = useId()
  // Adding a solution or a run loads code, so a quick user's next problem must wait for its turn.
  const lastSave = useRef(Promise.resolve())
  useEffect(() => {
    let isCurrent = true
    const show = (parts?: LoadedProblemType) => isCurrent && setLoaded({ type, parts })
    loadProblemType(type).then(show, () => show())
    return () => {
      isCurrent = false
    }
  }, [type])

  function save(problem: Omit<ProblemToAdd, 'type'>): void {
    setStatus('')
    lastSave.current = lastSave.current
      .then(async () => {
        // The dialog would cover the notice that says why the draft has refused the problem.
        if (!(await onSave({ ...problem, type })) || !isNew) return onClose()
        setStatus(`Added “${type.title}” as ${USE_NOUNS[problem.use]}. The values stay for the next problem.`)
      })
      .catch((error: unknown) => setStatus(thrownErrorMessage(error)))
  }

  return (
    <Dialog title="Problem with your own values" className={styles.dialog} onClose={onClose}>
      <div className={styles.form}>
        <div className={styles.field}>
          <label htmlFor={selectId}>Type of problem</label>
          <select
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
        </div>
        {loaded?.type !== type || !draftSystems ? null : loaded.parts ? (
          <FormOfType
            key={type.id}
            {...loaded.parts}
            {...{ draftSystems, typed, choices, isNew, uses, status, onClose }}
            earlier={type.id === first?.typeId ? first.own.values : undefined}
            onType={setTyped}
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

interface FormProps extends ProblemValuesOptions, Pick<Props, 'uses' | 'onClose'> {
  readonly choices: TaskChoices
  readonly status: string
  onChoose(choices: TaskChoices): void
  onSave(problem: Omit<ProblemToAdd, 'type'>): void
}

function FormOfType({ choices, uses, status, onChoose, onSave, onClose, ...options }: FormProps): ReactElement {
  const { definition, earlier, isNew } = options
  const { texts, offered, chosen, change, chooseSystem, remember } = useProblemValues(options)
  const systemId = useId()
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

  function save(use: ProblemUse): void {
    // The user may click before the latest keystroke has been solved.
    const latest = solveTypedProblem(definition, texts).problem
    // Answers belong to a hash of the values, so a field that is newer than the problem must not be added to them.
    const isUnchanged =
      !isNew && earlier && haveSameJsonText(texts, fillFields(definition, withFallbackTexts(definition, earlier)))
    const created = latest && createOwnProblem(isUnchanged ? earlier : texts, latest, use === 'question' ? choices : {})
    if (!latest || !created?.ok) return
    remember()
    onSave({ use, own: created.value, problem: latest })
    if (isNew && use === 'question') onChoose({})
  }

  const isValid = { question: own?.ok, solution: problem, run: problem?.scenario }
  const isDisabled = (use: ProblemUse) => texts === solvedTexts && !isValid[use]
  return (
    <>
      {offered.length > 0 && (
        <div className={styles.field}>
          <label htmlFor={systemId}>System</label>
          <select id={systemId} value={chosen?.id ?? ''} onChange={({ target }) => chooseSystem(target.value)}>
            {!chosen && <option value="">The values below</option>}
            {offered.map(({ id, label }) => (
              <option key={id} value={id}>
                {label}
              </option>
            ))}
          </select>
        </div>
      )}
      <ValuesForm definition={definition} texts={texts} failure={failure} onChange={change} />
      {problem && <OwnProblemTaskFields problem={problem} choices={choices} onChange={onChoose} />}
      <footer>
        <p className={styles.status} role="status">
          {own?.ok === false ? <span className={styles.error}>{own.error}</span> : status}
        </p>
        {uses?.map((use) => (
          <Button key={use} weight="solid" disabled={isDisabled(use)} onClick={() => save(use)}>
            Add as {USE_NOUNS[use]}
          </Button>
        ))}
        {isNew ? (
          <Button weight="quiet" onClick={onClose}>
            Done
          </Button>
        ) : (
          <Button weight="solid" disabled={isDisabled('question')} onClick={() => save('question')}>
            Save
          </Button>
        )}
      </footer>
    </>
  )
}
