import { ArrowRight } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { create } from 'zustand'
import { createUrlCodecFromFields } from '../../engine/text/urlCodec.ts'
import {
  changeExerciseField,
  type ExerciseDefinition,
  type ExerciseType,
  type ProblemFieldTexts,
  solveTypedProblem,
} from '../../problems/definition.ts'
import { formatStudentAnswer } from '../../problems/marking.ts'
import type { PracticeProblem } from '../../problems/problem.ts'
import { openExerciseAsRun } from '../../store/url/openExerciseAsRun.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../ui/controls/SegmentedControl.tsx'
import { ExerciseChoiceField, ExerciseTextField } from '../../ui/exercise/ExerciseFields.tsx'
import { ExerciseSection } from '../../ui/exercise/ExercisePage.tsx'
import { usePageState } from '../../ui/page/usePageState.ts'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import { Table } from '../../ui/table/Table.tsx'
import { savePageStateInUrl } from '../routing/links.ts'
import { AnswerWithSecondTry } from './AnswerWithSecondTry.tsx'
import styles from './PracticePage.module.css'
import { ProblemSheet } from './ProblemSheet.tsx'
import { ProblemText } from './ProblemText.tsx'
import { findFinalTry, NO_TRIES, type ProblemTries } from './practiceProgress.ts'

/** Solving runs the simulator, so it waits until the user pauses. */
const SOLVE_DELAY_ms = 250
const MODES = { 0: 'Show the answer', 1: 'Let me try first' }

interface ProblemExerciseProps {
  readonly type: ExerciseType
  readonly definition: ExerciseDefinition
  /** The values of the fields, as the URL has them. */
  readonly query: string
}

/** A problem of any type with the user's own values. */
export function ProblemExercise({ type, definition, query }: ProblemExerciseProps) {
  const codec = useMemo(() => {
    const texts = { ...definition.example, try: '0' }
    const fields = Object.entries(texts).map(([name, text]) => [name, { default: text, parse: String }])
    return createUrlCodecFromFields<ProblemFieldTexts>(Object.fromEntries(fields))
  }, [definition])
  const saveInUrl = (text: string) => savePageStateInUrl('practice', type.id, `/${type.id}/exercise/${text}`)
  const [texts, setTexts] = usePageState({ urlState: query, saveUrlState: saveInUrl }, codec)
  const valuesQuery = codec.format({ ...texts, try: '0' })
  const [solvedQuery, setSolvedQuery] = useState(valuesQuery)
  useEffect(() => {
    const timer = setTimeout(() => setSolvedQuery(valuesQuery), SOLVE_DELAY_ms)
    return () => clearTimeout(timer)
  }, [valuesQuery])
  const { problem, error, field } = useMemo(
    () => solveTypedProblem(definition, codec.read(solvedQuery)),
    [definition, codec, solvedQuery],
  )
  const bind = (name: string) => ({
    value: texts[name] ?? '',
    onChange: (text: string) => setTexts((old) => changeExerciseField(definition, old, name, text)),
  })
  const isTrying = texts.try === '1'
  return (
    <>
      <div className={`${styles.sheet} ${styles.exercise}`} data-problem-exercise={type.id}>
        <div className={styles.exerciseTitle}>
          <h1 data-topic-line>Your own exercise · {type.title}</h1>
          <SegmentedControl<string> label="Answer" options={MODES} {...bind('try')} value={isTrying ? '1' : '0'} />
        </div>
        <form aria-label="Exercise" onSubmit={(event) => event.preventDefault()}>
          {Object.entries(definition.fields).map(([name, { options, label, width, lines, isHidden }]) =>
            isHidden?.(texts) ? null : options ? (
              <ExerciseChoiceField key={name} label={label} options={options} {...bind(name)} />
            ) : (
              <ExerciseTextField
                key={name}
                label={label}
                width={width}
                lines={lines}
                format={String}
                parse={(value) => ({ ok: true, value })}
                conflict={name === field ? error : undefined}
                {...bind(name)}
              />
            ),
          )}
          {definition.help && <p>{definition.help}</p>}
        </form>
        {!problem && (
          <p role="alert">
            {field && !definition.fields[field]?.options ? 'Correct the marked field to see the answer.' : error}
          </p>
        )}
      </div>
      {problem && (
        <ExerciseAnswer
          key={solvedQuery}
          exerciseId={`${type.id}/${solvedQuery}`}
          problem={{ ...problem, type: type.id, seed: 0, code: undefined }}
          isTrying={isTrying}
        />
      )}
    </>
  )
}

/** The tries of the latest attempt, by its exercise. They outlive the page, because "Show me" leaves it. */
const useLatestAttempt = create<Readonly<Record<string, ProblemTries>>>(() => ({}))

interface ExerciseAnswerProps {
  readonly exerciseId: string
  readonly problem: PracticeProblem
  readonly isTrying: boolean
}

/** The figure beside the right answer, or beside the student's attempt. An attempt has no score and is not stored. */
function ExerciseAnswer({ exerciseId, problem, isTrying }: ExerciseAnswerProps) {
  const tries = useLatestAttempt()[exerciseId]
  const setTries = (change: (stored: ProblemTries) => ProblemTries) =>
    useLatestAttempt.setState((stored) => ({ [exerciseId]: change(stored[exerciseId] ?? NO_TRIES) }), true)
  const rightEntries = problem.parts.map(({ expected }) => formatStudentAnswer(expected))
  return (
    <ProblemSheet problem={problem} gradedEntries={isTrying ? findFinalTry(tries)?.entries : rightEntries}>
      {isTrying ? (
        <AnswerWithSecondTry problem={problem} tries={tries} onChange={setTries}>
          {findFinalTry(tries) && <Button onClick={() => useLatestAttempt.setState({}, true)}>Try again</Button>}
        </AnswerWithSecondTry>
      ) : (
        <RightAnswer problem={problem} />
      )}
    </ProblemSheet>
  )
}

function RightAnswer({ problem }: { problem: PracticeProblem }) {
  const { scenario } = problem
  return (
    <div className={styles.solution}>
      <ExerciseSection title={problem.partsTitle}>
        <Table>
          {problem.parts.map(({ label, expected, working, explanation }, index) => (
            <tr key={index}>
              <th scope="row">
                <ProblemText text={label} />
                <p>
                  <ProblemText text={working ? `${working}. ${explanation}` : explanation} />
                </p>
              </th>
              <td data-expected>{formatStudentAnswer(expected)}</td>
            </tr>
          ))}
        </Table>
      </ExerciseSection>
      {scenario && (
        <Button
          weight="solid"
          onClick={() => {
            flushUrlState()
            void openExerciseAsRun(() => scenario)
          }}
        >
          Step through it
          <ArrowRight size={18} />
        </Button>
      )}
    </div>
  )
}
