import { ArrowRight } from 'lucide-react'
import { Suspense, useMemo } from 'react'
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
import { useIsPresenting } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../ui/controls/SegmentedControl.tsx'
import { ExerciseSection } from '../../ui/exercise/ExercisePage.tsx'
import { useValueAfterTyping } from '../../ui/hooks/useValueAfterTyping.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { usePageState } from '../../ui/page/usePageState.ts'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import { Table } from '../../ui/table/Table.tsx'
import { savePageStateInUrl } from '../routing/links.ts'
import { AnswerWithSecondTry } from './AnswerWithSecondTry.tsx'
import styles from './PracticePage.module.css'
import { ProblemSheet } from './ProblemSheet.tsx'
import { ProblemText } from './ProblemText.tsx'
import { ProblemValuesForm } from './ProblemValuesForm.tsx'
import { findFinalTry, NO_TRIES, type ProblemTries } from './practiceProgress.ts'

const OwnProblemActions = lazyComponent(async () => (await import('./own/OwnProblemActions.tsx')).OwnProblemActions)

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
  const solvedQuery = useValueAfterTyping(valuesQuery)
  const { problem, ...failure } = useMemo(
    () => solveTypedProblem(definition, codec.read(solvedQuery)),
    [definition, codec, solvedQuery],
  )
  const changeField = (name: string, text: string) =>
    setTexts((old) => changeExerciseField(definition, old, name, text))
  const isPresenting = useIsPresenting()
  const isTrying = texts.try === '1'
  return (
    <>
      <div className={`${styles.sheet} ${styles.exercise}`} data-problem-exercise={type.id}>
        <div className={styles.exerciseTitle}>
          <h1 data-topic-line>Your own exercise · {type.title}</h1>
          <SegmentedControl<string>
            label="Answer"
            options={MODES}
            onChange={(mode) => changeField('try', mode)}
            value={isTrying ? '1' : '0'}
          />
        </div>
        <ProblemValuesForm definition={definition} texts={texts} failure={failure} onChange={changeField} />
        {!isTrying && !isPresenting && (
          <Suspense>
            <OwnProblemActions
              type={type}
              definition={definition}
              texts={texts}
              isInvalid={!problem && solvedQuery === valuesQuery}
            />
          </Suspense>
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
