import type { PageStepHandlers } from '../../../../store/player/pageStepHandlers.ts'
import { useStepKeys } from '../../../../ui/page/useStepKeys.ts'

/** Binds the step shortcuts to a step bar with steps 0 to `last`. */
export function useStepBarKeys(current: number, last: number, goToStep: (step: number) => void): void {
  const moves: Partial<PageStepHandlers> = {
    ...(current < last && { forward: () => goToStep(current + 1), toEnd: () => goToStep(last) }),
    ...(current > 0 && { back: () => goToStep(current - 1), toStart: () => goToStep(0) }),
  }
  useStepKeys(moves)
}
