import type { UserOperation } from '../../engine/kernel/world.ts'
import type { SettledChange } from './builderRules.ts'

/** Tells the user's requests from those that the system opens with. A gesture at step 0 comes before the latter. */
export function isStartedByUser(
  { id }: Pick<UserOperation, 'id'>,
  { after, gestures }: Pick<SettledChange, 'after' | 'gestures'>,
): boolean {
  const existsAt = (step: number) => after.recording.operationsAt(step).some((operation) => operation.id === id)
  return gestures.some(({ step }) => existsAt(step) && !existsAt(step - 1))
}
