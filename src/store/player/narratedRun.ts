import { useMemo } from 'react'
import { type LoadedRun, runAtStep } from '../session/openRun.ts'
import { useTargetStep } from './shownRun.tsx'

/**
 * Returns the run at the step that the sentence describes. During an animation, that is the step at which the animation
 * ends, so that the viewer knows what to watch.
 */
export const getNarratedRun = (opened: LoadedRun, targetStep: number | undefined): LoadedRun =>
  targetStep === undefined || targetStep > opened.length ? opened : runAtStep(opened, targetStep)

export function useNarratedRun(opened: LoadedRun): LoadedRun {
  const targetStep = useTargetStep()
  return useMemo(() => getNarratedRun(opened, targetStep), [opened, targetStep])
}
