import { useEffect } from 'react'
import type { ExerciseType } from '../../problems/definition.ts'
import { gradeProblemAnswers, parseStudentAnswers } from '../../problems/marking.ts'
import type { PracticeProblem } from '../../problems/problem.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting } from '../../store/view.ts'
import { PlainHeadline } from '../../ui/formula/PlainHeadline.tsx'
import { AnswerWithSecondTry } from './AnswerWithSecondTry.tsx'
import { NewProblemButton } from './NewProblemButton.tsx'
import { ProblemSetScore } from './ProblemSetScore.tsx'
import { ProblemSheet } from './ProblemSheet.tsx'
import {
  findFinalTry,
  findPracticeAnswer,
  NO_TRIES,
  type ProblemTries,
  withAnswer,
  withCorrectedResult,
  withLastOpenedProblem,
  withProblemTries,
} from './practiceProgress.ts'
import { savePracticeAnswer, updatePracticeProgress, usePracticeProgress } from './practiceStore.ts'

/** One practice problem, with its stored tries and the score of its set. */
export function PracticeProblemView({ type, problem }: { type: ExerciseType; problem: PracticeProblem }) {
  const tries = usePracticeProgress((progress) => findPracticeAnswer(progress, problem))
  const final = findFinalTry(tries)
  const lectureHeadline = useCurrentLectureStopStore(({ page }) => page?.keySteps[page.currentIndex]?.claim)
  const { hasOwnValues } = problem
  useEffect(() => {
    if (!problem.hasOwnValues) updatePracticeProgress((progress) => withLastOpenedProblem(progress, problem))
  }, [problem])

  function storeTries(change: (stored: ProblemTries) => ProblemTries): void {
    savePracticeAnswer((progress) => {
      const changed = change(findPracticeAnswer(progress, problem) ?? NO_TRIES)
      // A teacher's problem is not part of a set, so it has no score.
      if (hasOwnValues) return withAnswer(progress, { ...changed, type: problem.type, seed: problem.seed })
      const { isSubmitted, entries = [] } = changed.secondTry ?? {}
      const isCorrected = isSubmitted && gradeProblemAnswers(problem, parseStudentAnswers(problem, entries)).isCorrect
      return withProblemTries(isCorrected ? withCorrectedResult(progress, problem) : progress, problem, changed)
    })
  }

  // A class can type the seed from the projector.
  const isPresenting = useIsPresenting()
  return (
    <ProblemSheet
      problem={problem}
      title={
        lectureHeadline ? (
          <PlainHeadline claim={lectureHeadline} />
        ) : (
          `Practice · ${type.title}${isPresenting && !hasOwnValues ? ` · seed ${problem.seed}` : ''}`
        )
      }
      gradedEntries={final?.entries}
      draftEntries={(tries?.secondTry ?? tries)?.entries}
      // A stop of a lecture or chapter is one problem, and Next leaves it.
      score={lectureHeadline === undefined && !hasOwnValues && <ProblemSetScore problem={problem} />}
    >
      <AnswerWithSecondTry
        problem={problem}
        tries={tries}
        explainsFirstTry={lectureHeadline !== undefined}
        onChange={storeTries}
      >
        {!hasOwnValues && (
          <NewProblemButton typeId={type.id} open={{ type, problem }} weight={final ? 'solid' : 'quiet'} />
        )}
      </AnswerWithSecondTry>
    </ProblemSheet>
  )
}
