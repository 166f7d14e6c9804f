import { useEffect } from 'react'
import { unresolvedKeyStepWarnings } from '../../engine/record/keySteps.ts'
import { inheritsKeySteps } from '../../store/loading/builtInScenarios.ts'
import { showInfoNotice, UNTIL_NAVIGATION } from '../../store/notices.ts'
import type { OpenRun } from '../../store/session/openRun.ts'

/**
 * Warns the author of a scenario about key steps that do not occur in its run. A branch or an edited built-in scenario
 * is expected to miss some, and gets derived key steps instead.
 */
export function useKeyStepNotice(opened: OpenRun | undefined): void {
  const isChecked = opened !== undefined && opened.branch === 0 && opened.recording.complete
  const recording = isChecked ? opened.recording : undefined
  const scenario = opened?.scenario
  useEffect(() => {
    if (recording === undefined || scenario?.beats === undefined || inheritsKeySteps(scenario)) return
    const lines = unresolvedKeyStepWarnings(recording, scenario.beats)
    if (lines.length === 0) return
    showInfoNotice('Some key steps do not occur in this run', lines, UNTIL_NAVIGATION)
  }, [recording, scenario])
}
