import { useEffect, useId, useMemo, useRef } from 'react'
import { parseKeyStepHeadline, stripHeadlineMarkup } from '../../narration/story/keyStepClaims.ts'
import { parseStudentAnswer } from '../../problems/marking.ts'
import type { PracticeProblem, ProblemPartValue, ProblemType } from '../../problems/problem.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { NarrationWithoutAriaLive } from '../../ui/narration/Narration.tsx'
import { AnswerForm } from './AnswerForm.tsx'
import { GradedPracticeAnswer } from './GradedPracticeAnswer.tsx'
import styles from './PracticePage.module.css'
import { ProblemFigureView } from './ProblemFigureView.tsx'
import { ProblemSetScore } from './ProblemSetScore.tsx'
import { ProblemText } from './ProblemText.tsx'
import { findPracticeAnswer, type PracticeAnswer, withLastOpenedProblem } from './practiceProgress.ts'
import { updatePracticeProgress, usePracticeProgress } from './practiceStore.ts'

/** One problem: the task, the score of its set, the figure, and the answer form or the graded answer. */
export function PracticeProblemView({ type, problem }: { type: ProblemType; problem: PracticeProblem }) {
  const answer = usePracticeProgress((progress) => findPracticeAnswer(progress, problem))
  const submitted = useMemo(() => readSubmittedValues(problem, answer), [problem, answer])
  const figure = useMemo(() => problem.draw(submitted), [problem, submitted])
  const heading = useRef<HTMLHeadingElement>(null)
  const lectureHeadline = useCurrentLectureStopStore(({ page }) => page?.keySteps[page.currentIndex]?.claim)
  const taskId = useId()
  useEffect(() => {
    updatePracticeProgress((progress) => withLastOpenedProblem(progress, problem))
    // Focus the heading, unless the result of an answer already has the focus. Focusing an input field instead would
    // open a phone's keyboard, which covers the task.
    if (!document.activeElement?.closest('[data-marked-answer]')) heading.current?.focus()
  }, [problem])
  // No-break spaces keep "m = 6" on one line.
  const headline = problem.headline.replaceAll(' = ', '\u00a0=\u00a0')
  const nodes = [...problem.headline.matchAll(/\[([^\]]+)\]/g)].map(([, node = '']) => node)
  return (
    <article className={styles.sheet} data-problem={`${type.id}/${problem.seed}`}>
      <div className={styles.task}>
        <h1 ref={heading} tabIndex={-1} aria-describedby={taskId} data-topic-line>
          {lectureHeadline ? stripHeadlineMarkup(lectureHeadline) : `Practice · ${type.title}`} · seed {problem.seed}
        </h1>
        <div id={taskId}>
          <NarrationWithoutAriaLive sentence={parseKeyStepHeadline(headline, nodes)} toneOf={() => 'plain'} />
          <p className={styles.rules}>
            <ProblemText text={problem.rules} />
          </p>
        </div>
      </div>
      <ProblemSetScore problem={problem} />
      <div className={styles.figure}>
        {problem.code !== undefined && (
          <pre className={styles.code} data-is-answered={submitted !== undefined}>
            <code>{problem.code}</code>
          </pre>
        )}
        <ProblemFigureView figure={figure} />
        <details>
          <summary>Problem as text</summary>
          <p>
            <ProblemText text={problem.prompt} />
          </p>
        </details>
      </div>
      {submitted ? (
        <GradedPracticeAnswer problem={problem} values={submitted} />
      ) : (
        <AnswerForm problem={problem} draft={answer?.entries} />
      )}
    </article>
  )
}

function readSubmittedValues(
  { parts }: PracticeProblem,
  answer: PracticeAnswer | undefined,
): (ProblemPartValue | undefined)[] | undefined {
  if (!answer?.isSubmitted) return undefined
  return parts.map((part, index) => {
    const parsed = parseStudentAnswer(part, answer.entries[index] ?? '')
    return parsed.ok ? parsed.value : undefined
  })
}
