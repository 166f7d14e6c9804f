import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { whenRunMeetsCondition } from '../../store/player/steppingMode.ts'
import { scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { isRunPageOpen } from '../../store/view.ts'

/**
 * Returns the system on screen as it is at the end of its run, at any time on the clock. Returns undefined if the user
 * has left the run before its end was recorded.
 */
export async function readSettledSystem(): Promise<{ scenario: Scenario; end: Frame } | undefined> {
  await whenRunMeetsCondition(({ isRecording }) => !isRecording)
  const opened = isRunPageOpen() ? getRunOfMainSession() : undefined
  return opened && { scenario: scenarioOfCurrentBranch(opened), end: opened.recording.frame(opened.length) }
}
