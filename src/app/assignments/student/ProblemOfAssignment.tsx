import { useMemo, useState } from 'react'
import type { ProblemAnswer } from '../../../assignments/handIn.ts'
import { withoutProblemHints } from '../../../problems/hints.ts'
import type { PracticeProblem } from '../../../problems/problem.ts'
import { PlainHeadline } from '../../../ui/formula/PlainHeadline.tsx'
import { stepThroughLecture, useLecture } from '../../lecture/lectureStore.ts'
import { AnswerForm } from '../../practice/AnswerForm.tsx'
import { ProblemSheet } from '../../practice/ProblemSheet.tsx'
import { type ItemOnScreen, useItemOnScreen } from './currentItem.ts'

/** A practice problem as an item of an assignment. Every keystroke is saved, and nothing is marked. */
export function ProblemOfAssignment({ problem }: { problem: PracticeProblem }) {
  const item = useItemOnScreen()
  // The page keeps the previous problem while the next screen loads.
  const isCurrent = item?.stop.practice === problem.type && item.seed === problem.seed
  return isCurrent && <ProblemOfItem key={item.id} item={item} problem={problem} />
}

function ProblemOfItem({ item, problem }: { item: ItemOnScreen; problem: PracticeProblem }) {
  const hasHints = useLecture(({ lecture }) => lecture?.assignment?.hints)
  const shown = useMemo(() => (hasHints ? problem : withoutProblemHints(problem)), [problem, hasHints])
  const [entries, setEntries] = useState((item.answer as ProblemAnswer | undefined)?.entries)
  const save = (changed: string[]) => {
    setEntries(changed)
    item.save({ seed: problem.seed, entries: changed })
  }
  return (
    <ProblemSheet problem={shown} title={<PlainHeadline claim={item.keyStep.claim} />} gradedEntries={undefined}>
      <AnswerForm
        problem={shown}
        draft={entries}
        submitLabel="Save and continue"
        allowsEmptyEntries
        onChange={save}
        onSubmit={() => stepThroughLecture(1)}
      />
    </ProblemSheet>
  )
}
