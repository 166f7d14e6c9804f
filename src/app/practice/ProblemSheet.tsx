import { type ReactElement, type ReactNode, useEffect, useId, useMemo, useRef } from 'react'
import { ProblemFigureView } from '../../labs/ProblemFigureView.tsx'
import type { ProblemFigure } from '../../problems/figure.ts'
import { withoutProblemHints } from '../../problems/hints.ts'
import { parseStudentAnswers } from '../../problems/marking.ts'
import type { PracticeProblem } from '../../problems/problem.ts'
import { focusUnlessMenuIsOpen } from '../../ui/dom/focusUnlessMenuIsOpen.ts'
import { LoadingBoundary } from '../../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import styles from './PracticePage.module.css'
import { ProblemText } from './ProblemText.tsx'
import { parseProblemHeadline } from './parseProblemHeadline.ts'

const HdfsRepairFigure = lazyComponent(
  async () => (await import('../../labs/hdfs/diagrams/HdfsRepairFigure.tsx')).HdfsRepairFigure,
)

interface Props {
  readonly problem: PracticeProblem
  /** Without a title, the page has its own heading and states the task, and the focus stays where it is. */
  readonly title?: ReactNode
  /** The student's final entries. With them, the figure shows the solution. */
  readonly gradedEntries: readonly string[] | undefined
  readonly draftEntries?: readonly string[]
  readonly score?: ReactNode
  /** The answer form or the graded answer. */
  readonly children: ReactNode
}

/** The layout of one problem: the task, its conventions and hint, the figure, and the answer. */
export function ProblemSheet({ problem, title, gradedEntries, draftEntries, score, children }: Props) {
  const figure = useMemo(
    () =>
      problem.draw(
        gradedEntries && parseStudentAnswers(problem, gradedEntries),
        draftEntries && parseStudentAnswers(problem, draftEntries),
      ),
    [problem, gradedEntries, draftEntries],
  )
  const heading = useRef<HTMLHeadingElement>(null)
  const taskId = useId()
  useEffect(() => {
    // Focus the heading, unless the result of an answer already has the focus. Focusing an input field instead would
    // open a phone's keyboard, which covers the task.
    if (!document.activeElement?.closest('[data-marked-answer]')) focusUnlessMenuIsOpen(heading.current)
  }, [])
  const { rules, prompt } = withoutProblemHints(problem)
  return (
    <article className={styles.sheet} data-problem={`${problem.type}/${problem.seed}`}>
      <div className={styles.task}>
        {title && (
          <h1 ref={heading} tabIndex={-1} aria-describedby={taskId} data-topic-line>
            {title}
          </h1>
        )}
        <div id={taskId}>
          {title && (
            <NarrationWithoutAriaLive sentence={parseProblemHeadline(problem.headline)} toneOf={() => 'plain'} />
          )}
          <p className={styles.rules}>
            <ProblemText text={rules} />
          </p>
        </div>
        {problem.hints && (
          <details data-hint>
            <summary>Hint</summary>
            <p>
              <ProblemText text={problem.hints.join(' ')} />
            </p>
          </details>
        )}
        <details>
          <summary>Problem as text</summary>
          <p>
            <ProblemText text={prompt} />
          </p>
        </details>
      </div>
      {score}
      <div className={styles.figure}>
        {problem.code !== undefined && (
          <pre className={styles.code} data-is-answered={gradedEntries !== undefined}>
            <code>{problem.code}</code>
          </pre>
        )}
        <ProblemPicture figure={figure} />
      </div>
      {children}
    </article>
  )
}

export function ProblemPicture({ figure }: { figure: ProblemFigure }): ReactElement {
  return figure.hdfs ? (
    <LoadingBoundary>
      <HdfsRepairFigure {...figure.hdfs} description={figure.description} />
    </LoadingBoundary>
  ) : (
    <ProblemFigureView figure={figure} />
  )
}
