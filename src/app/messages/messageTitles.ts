import { useMemo } from 'react'
import { indexItemsBy } from '../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import type { OpenedStep } from '../../store/player/openedStep.ts'
import { listStepsVisitedInKeyStepMode } from '../../store/player/stops.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import type { SequenceHeading } from './sequenceRows.ts'

/** A lecture counts its screens, and not the steps of a run. */
export function formatTitleOfStep(run: LoadedRun, { messages, keyStep }: OpenedStep): string {
  const isInLecture = useCurrentLectureStopStore.getState().topic !== undefined
  const name = isInLecture ? 'this step' : `step ${listStepsVisitedInKeyStepMode(run).indexOf(keyStep) + 1}`
  if (messages.length === 0) return `The arrivals of ${name}`
  return `The ${messages.length === 1 ? 'message' : formatCountWithSeparators(messages.length, 'message')} of ${name}`
}

/** Returns the labels of the key steps, as the timeline shows them. */
export function useHeadingsOfRun(run: LoadedRun, isWanted: boolean): readonly SequenceHeading[] {
  const keySteps = isWanted ? keyStepsOfRun(run) : undefined
  return useMemo(() => {
    const distinct = [...indexItemsBy(keySteps ?? [], ({ step }) => step).values()]
    return distinct.flatMap(({ definition: { label } }, i) =>
      label === undefined ? [] : [{ after: distinct[i - 1]?.step ?? 0, text: label }],
    )
  }, [keySteps])
}
