// The three things that can follow the form: the worked answer, the user's attempt, or only the given values.
import { type ComponentType, type ReactElement, useMemo, useRef } from 'react'
import { create } from 'zustand'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { WorkedTablesProps } from '../../../labs/lab.ts'
import type { ProblemFieldTexts, SolvedProblem } from '../../../problems/definition.ts'
import { formatPartValue } from '../../../problems/marking.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { useOmittedDetail } from '../../../ui/page/useOmittedDetail.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { AnswerWithSecondTry } from '../AnswerWithSecondTry.tsx'
import { ProblemPicture, ProblemSheet } from '../ProblemSheet.tsx'
import { ProblemText } from '../ProblemText.tsx'
import { findFinalTry, NO_TRIES, type ProblemTries } from '../practiceProgress.ts'
import styles from './OwnValuesPage.module.css'

const MAX_PARTS_IN_HEADLINE = 4

/** If a problem has no sentence of its own, the headline lists its few parts, or else repeats the task. */
export function describeAnswer({ worked, parts, headline }: SolvedProblem): Sentence | string {
  if (worked) return worked.headline
  if (parts.length > MAX_PARTS_IN_HEADLINE) return headline
  return parts
    .map((part) => `${part.label}${part.label.endsWith('?') ? '' : ':'} *${formatPartValue(part)}*.`)
    .join(' ')
}

interface WorkedAnswerProps {
  readonly problem: SolvedProblem
  readonly Tables: ComponentType<WorkedTablesProps<never>> | undefined
  onChange(texts: ProblemFieldTexts): void
}

export function WorkedAnswer({ problem, Tables, onChange }: WorkedAnswerProps): ReactElement {
  const answer = useRef<HTMLDivElement>(null)
  useOmittedDetail(answer)
  const { tables, hidesFigure } = problem.worked ?? {}
  const figure = useMemo(
    () => !hidesFigure && problem.draw(problem.parts.map(({ expected }) => expected)),
    [problem, hidesFigure],
  )
  return (
    <div ref={answer} className={styles.answer} data-testid="exercise-answer" data-exercise-answer>
      {figure && (
        <div className={styles.figure} data-detail="figure">
          <ProblemPicture figure={figure} />
        </div>
      )}
      <div className={styles.sections}>
        {Tables && tables !== undefined ? (
          <Tables tables={tables as never} onChange={onChange} />
        ) : (
          <PartTable problem={problem} />
        )}
        <p className={styles.omissionNote} data-omission-note hidden>
          Part of the answer does not fit on this screen.
        </p>
      </div>
    </div>
  )
}

function PartTable({ problem }: { problem: SolvedProblem }): ReactElement {
  return (
    <ExerciseSection title={problem.partsTitle}>
      <Table className={styles.parts}>
        {problem.parts.map((part, index) => (
          <tr key={index}>
            <th scope="row">
              <ProblemText text={part.label} />
              {part.working && (
                <span className={styles.working}>
                  <ProblemText text={part.working} />
                </span>
              )}
              <p data-detail="explanation">
                <ProblemText text={part.explanation} />
              </p>
            </th>
            <td data-expected>{formatPartValue(part)}</td>
          </tr>
        ))}
      </Table>
    </ExerciseSection>
  )
}

/** Replaces the answer while a lecture asks a question. */
export function GivenValues({ problem }: { problem: SolvedProblem }): ReactElement {
  const given = useRef<HTMLDivElement>(null)
  useOmittedDetail(given)
  return (
    <div ref={given} className={styles.answer} data-exercise-given>
      {!problem.worked?.hidesFigure && (
        <div className={styles.givenFigure}>
          <ProblemPicture figure={problem.draw()} />
        </div>
      )}
    </div>
  )
}

/** The tries of the latest attempt, by its ID. They outlive the page, because "Show me" leaves it. */
const useLatestAttempt = create<Readonly<Record<string, ProblemTries>>>(() => ({}))

/** An attempt has no score and is not stored. */
export function OwnAttempt({ id, problem }: { id: string; problem: PracticeProblem }): ReactElement {
  const tries = useLatestAttempt()[id]
  const setTries = (change: (stored: ProblemTries) => ProblemTries) =>
    useLatestAttempt.setState((stored) => ({ [id]: change(stored[id] ?? NO_TRIES) }), true)
  return (
    <div className={styles.attempt}>
      <ProblemSheet problem={problem} gradedEntries={findFinalTry(tries)?.entries}>
        <AnswerWithSecondTry problem={problem} tries={tries} onChange={setTries}>
          {findFinalTry(tries) && <Button onClick={() => useLatestAttempt.setState({}, true)}>Try again</Button>}
        </AnswerWithSecondTry>
      </ProblemSheet>
    </div>
  )
}
