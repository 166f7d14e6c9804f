import { useEffect } from 'react'
import { unreachedKeyStepWarnings } from '../../engine/record/keySteps.ts'
import { unknownCheckPathWarnings } from '../../engine/record/misspelledPaths.ts'
import { hasSameKeyStepsAsBuiltIn } from '../../store/loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../store/notices.ts'
import type { RunWithoutCursor } from '../../store/session/openRun.ts'

/**
 * Warns the author of a scenario if some of its key steps never occur in the run, or have misspelled checks. There is
 * no warning if the user has changed the run or if a user's function fails, because missing key steps are then normal.
 */
export function useUnreachedKeyStepWarning(opened: RunWithoutCursor | undefined): void {
  const isChecked = opened !== undefined && opened.branch === 0 && opened.recording.complete
  const recording = isChecked ? opened.recording : undefined
  const scenario = opened?.scenario
  const protocol = opened?.protocol
  useEffect(() => {
    if (recording === undefined || scenario?.beats === undefined || hasSameKeyStepsAsBuiltIn(scenario)) return
    // Skip a run that the user has changed. In a link, such a run has actions with `at_event`, which only the app
    // writes.
    if (scenario.changed_at_step !== undefined || scenario.actions.some(({ at_event }) => at_event)) return
    if (protocol?.progress?.userCodeFailure?.(recording.frame(recording.length)) !== undefined) return
    const misspelled = protocol ? unknownCheckPathWarnings(protocol, scenario, recording) : []
    if (misspelled.length > 0) showInfoNotice('Some checks may be misspelled', misspelled, NOTICE_UNTIL_PAGE_CHANGES)
    const lines = unreachedKeyStepWarnings(recording, scenario.beats)
    if (lines.length === 0) return
    showInfoNotice('Some main steps do not occur in this run', lines, NOTICE_UNTIL_PAGE_CHANGES)
  }, [recording, scenario, protocol])
}
