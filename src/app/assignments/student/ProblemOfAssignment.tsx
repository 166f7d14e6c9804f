import { useEffect, useMemo } from 'react'
import { withoutProblemHints } from '../../../problems/hints.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'
import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { returnToLectureScreen, stepThroughLecture, useLecture } from '../../lecture/lectureStore.ts'
import { AnswerForm } from '../../practice/AnswerForm.tsx'
import { ProblemSheet } from '../../practice/ProblemSheet.tsx'
import { type ItemOnScreen, useItemOnScreen } from './currentItem.ts'
import styles from './StudentAssignmentPage.module.css'

const OTHER_NUMBERS = {
  current: {
    text: 'Your answer belongs to the numbers of another version of this problem, so those numbers are shown.',
    label: 'Switch to the current numbers',
  },
  earlier: {
    text: 'You also answered this problem with its earlier numbers. Only the answer shown here is handed in.',
    label: 'Switch to the earlier numbers',
  },
}

/** A practice problem as an item of an assignment. Every keystroke is saved, and nothing is marked. */
export function ProblemOfAssignment({ problem }: { problem: PracticeProblem }) {
  const item = useItemOnScreen()
  const isLoading = useLecture((lecture) => lecture.isLoading)
  const shownPath = useView(({ page }) => (page?.kind === 'practice' ? page.rest : undefined))
  // The student has switched the numbers, perhaps in another tab.
  const hasOtherSeed =
    !isLoading &&
    item?.kind === 'problem' &&
    !item.keyStep.own_problem &&
    shownPath !== undefined &&
    !shownPath.endsWith(`/${item.seed}`)
  useEffect(() => {
    if (hasOtherSeed) returnToLectureScreen()
  }, [hasOtherSeed])
  // The page keeps the previous problem while the next screen loads.
  const isCurrent = item?.stop.practice === problem.type && item.seed === problem.seed
  return isCurrent && <ProblemOfItem key={item.id} item={item} problem={problem} />
}

function ProblemOfItem({ item, problem }: { item: ItemOnScreen; problem: PracticeProblem }) {
  const hasHints = useLecture(({ lecture }) => lecture?.assignment?.hints)
  const shown = useMemo(() => (hasHints ? problem : withoutProblemHints(problem)), [problem, hasHints])
  const other = item.otherNumbers && OTHER_NUMBERS[item.otherNumbers]
  return (
    <ProblemSheet problem={shown} title={<PlainHeadline claim={item.keyStep.claim} />} gradedEntries={undefined}>
      <AnswerForm
        problem={shown}
        draft={item.entries}
        submitLabel="Save and continue"
        allowsEmptyEntries
        message={
          item.outdatedEntries ? (
            <div className={styles.numbers}>
              <p>
                Your teacher has changed this problem, so please answer it again. Your earlier answer was “
                {item.outdatedEntries.join('; ')}”.
              </p>
            </div>
          ) : (
            other && (
              <div className={styles.numbers}>
                <p>{other.text}</p>
                <Button onClick={item.switchNumbers}>{other.label}</Button>
              </div>
            )
          )
        }
        onEntryChange={item.saveEntry}
        onSubmit={() => stepThroughLecture(1)}
      />
    </ProblemSheet>
  )
}
