import { useEffect } from 'react'
import { unreachedKeyStepWarnings } from '../../engine/record/keySteps.ts'
import { hasKeyStepsOfOriginal } from '../../store/loading/builtInScenarios.ts'
import { SHOW_UNTIL_NAVIGATION, showInfoNotice } from '../../store/notices.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/**
 * Warns the author of a scenario if some of its key steps never occur in the run. There is no warning for a branch or
 * an edited built-in scenario, where missing key steps are normal.
 */
export function useUnreachedKeyStepWarning(opened: LoadedRun | undefined): void {
  const isChecked = opened !== undefined && opened.branch === 0 && opened.recording.complete
  const recording = isChecked ? opened.recording : undefined
  const scenario = opened?.scenario
  useEffect(() => {
    if (recording === undefined || scenario?.beats === undefined || hasKeyStepsOfOriginal(scenario)) return
    const lines = unreachedKeyStepWarnings(recording, scenario.beats)
    if (lines.length === 0) return
    showInfoNotice('Some key steps do not occur in this run', lines, SHOW_UNTIL_NAVIGATION)
  }, [recording, scenario])
}
