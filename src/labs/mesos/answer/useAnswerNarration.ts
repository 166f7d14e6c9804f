import { useEffect } from 'react'
import { useDragStore } from '../../../store/dragStore.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { useView } from '../../../store/view.ts'
import { findUserControlledFramework } from '../model/participants.ts'
import type { MesosFrame } from '../typedRun.ts'
import { findOfferAnsweredByDraft, getDraftPlacements, type UnsentOfferAnswer } from './draft.ts'
import { checkPlacementConditions, formatPlacementFeedback } from './goal.ts'
import { createTaskLabeler, narrateSentOfferAnswers, narrateUnsentOfferAnswer } from './narration.ts'

function narrateAnswer(frame: MesosFrame, draft: UnsentOfferAnswer | undefined, isTask: boolean) {
  const answer = findOfferAnsweredByDraft(draft, frame)
  if (answer === undefined) {
    const framework = isTask ? findUserControlledFramework(frame) : undefined
    return framework === undefined ? undefined : narrateSentOfferAnswers(frame, framework)
  }
  const places = getDraftPlacements(draft, answer)
  // A task has its own goals, and gives its verdict only after the launch. An automatic framework has no goal.
  const conditions = isTask || !answer.isAwaited ? [] : checkPlacementConditions(frame, answer.framework, places)
  const labelOf = createTaskLabeler(frame, answer.framework)
  return narrateUnsentOfferAnswer(places, labelOf, formatPlacementFeedback(conditions))
}

/**
 * The user's unsent answer replaces the step's sentence. In a task, the result of a sent answer does too, because the
 * headline would only repeat the task.
 */
export function useAnswerNarration(frame: MesosFrame, draft: UnsentOfferAnswer | undefined): void {
  const isTask = useLectureTask() !== undefined
  // A drag has its own sentence.
  const isDragging = useDragStore(({ item }) => item !== undefined)
  const overrideNarration = useView((view) => view.overrideNarration)
  useEffect(() => {
    const sentence = isDragging ? undefined : narrateAnswer(frame, draft, isTask)
    if (sentence === undefined) return
    overrideNarration(sentence)
    return () => overrideNarration(undefined)
  }, [frame, draft, isTask, isDragging, overrideNarration])
}
