import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { useLoadedRun } from '../session/session.ts'
import { findDisplayedKeyStep } from './keyStepDisplay.ts'
import { useSteppingMode } from './player.ts'
import { useTargetKeyStep } from './shownRun.tsx'

/** Returns the key step on screen or, during an animation, the key step that the animation leads to. */
export function useDisplayedKeyStep(): KeyStepWithStepNumber | undefined {
  const opened = useLoadedRun()
  const steppingMode = useSteppingMode()
  const targetKeyStep = useTargetKeyStep()
  return opened && findDisplayedKeyStep(opened, { steppingMode, targetKeyStep })
}
