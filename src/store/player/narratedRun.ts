import { useMemo } from 'react'
import { type LoadedRun, runAtStep } from '../session/openRun.ts'
import { useLoadedRun } from '../session/session.ts'
import { useTargetStep } from './atCursor.ts'

/**
 * Returns the run at the step that the sentence describes. During an animation, that is the step at which the animation
 * ends, so that the viewer knows what to watch.
 */
export const getNarratedRun = (opened: LoadedRun, targetStep: number | undefined): LoadedRun =>
  targetStep === undefined || targetStep > opened.length ? opened : runAtStep(opened, targetStep)

export function useNarratedRun(): LoadedRun | undefined {
  const [opened, targetStep] = [useLoadedRun(), useTargetStep()]
  return useMemo(() => opened && getNarratedRun(opened, targetStep), [opened, targetStep])
}
