import type { PageStepHandlers } from '../../../store/pageSteps.ts'
import { useStepKeys } from '../../../ui/useStepKeys.ts'

/** Binds the step shortcuts to a step bar with steps 0 to `last`. */
export function useRowKeys(current: number, last: number, go: (step: number) => void): void {
  const moves: Partial<PageStepHandlers> = {
    ...(current < last && { forward: () => go(current + 1), toEnd: () => go(last) }),
    ...(current > 0 && { back: () => go(current - 1), toStart: () => go(0) }),
  }
  useStepKeys(moves)
}
