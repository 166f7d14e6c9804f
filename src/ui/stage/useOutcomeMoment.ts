import { useMemo, useState } from 'react'
import { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { currentConclusion } from '../../store/player/keySteps.ts'
import { useHasRunEnded } from '../../store/player/runEnd.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { conclusionOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** The choice between the earlier event that a run's outcome is about, and the end of the run. */
export interface OutcomeMoment {
  /** Such as "the second read". */
  readonly subject: string
  readonly isShown: boolean
  toggle(): void
}

/**
 * Returns the frame to draw. It is the current frame, unless the sentence is an outcome about an earlier request, which
 * the last frame would contradict. If a lost message caused the outcome, the frame features that message.
 */
export function useOutcomeMoment<State>(opened: LoadedRun<State>): [Frame<State>, OutcomeMoment | undefined] {
  const [showsEndOf, setShowsEndOf] = useState<Recording>()
  // A task's sentence is its instruction, and the student acts on the last frame.
  const hasActivity = useCurrentLectureStopStore((stop) => stop.hasActivity)
  const hasEnded = useHasRunEnded(opened)
  return useMemo(() => {
    const { recording, frame } = opened
    const isOutcome = hasEnded && !hasActivity && currentConclusion(opened) !== undefined
    const { moment, lostMessage } = (isOutcome && conclusionOf(opened)) || {}
    const featureLoss = (one: Frame<State>) =>
      lostMessage === undefined ? one : new Frame(recording, one.cursor, one.revealsFuture, [lostMessage])
    if (moment === undefined) return [featureLoss(frame), undefined]
    const isShown = showsEndOf !== recording
    const toggle = () => setShowsEndOf(isShown ? recording : undefined)
    return [isShown ? featureLoss(recording.frame(moment.step)) : frame, { subject: moment.subject, isShown, toggle }]
  }, [opened, hasEnded, hasActivity, showsEndOf])
}
