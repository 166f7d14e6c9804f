import type { LoadedRun } from '../session/openRun.ts'
import { useTargetStep } from './atCursor.ts'

/** Whether the cursor is at the last step of a complete run. */
export const isAtEndOfRun = ({ recording, cursor }: LoadedRun): boolean =>
  recording.complete && cursor > 0 && cursor === recording.length

/** Whether the animation of the last step has finished too. An outcome rearranges the figure, so it waits for this. */
export const hasRunEnded = (opened: LoadedRun, targetStep: number | undefined): boolean =>
  targetStep === undefined && isAtEndOfRun(opened)

export function useHasRunEnded(opened: LoadedRun | undefined): boolean {
  const targetStep = useTargetStep()
  return opened !== undefined && hasRunEnded(opened, targetStep)
}
