import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { isTaskReplayed } from '../presentedStop.ts'
import { finishedRunOf } from './finishedRunOf.ts'
import type { LoadedRun, SessionSnapshot } from './openRun.ts'
import { applyUserActions } from './userEdits.ts'

/** If a finished run ends before the consequence of a change shows, returns the action that waits for it. */
export function findContinuation(opened: LoadedRun): ScenarioAction | undefined {
  const { protocol, recording, scenario } = opened
  if (!recording.complete || scenario.goal !== undefined || scenario.until_ms !== undefined || isTaskReplayed())
    return undefined
  const seconds = protocol.story?.secondsUntilConsequence?.(finishedRunOf(opened))
  return seconds === undefined ? undefined : { do: 'advance', seconds }
}

/** Returns the run with its continuation appended, at the same step. Returns undefined if it needs none. */
export function appendContinuation(opened: LoadedRun): SessionSnapshot | undefined {
  const action = findContinuation(opened)
  if (action === undefined) return undefined
  const { recording, cursor } = opened
  const result = applyUserActions(
    { ...opened, cursor: recording.length, frame: finishedRunOf(opened).end },
    [action],
    0,
  )
  return result.ok ? { ...result.next, cursor } : undefined
}
