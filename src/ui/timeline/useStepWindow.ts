import { useMemo, useState } from 'react'
import { type StepWindow, stepWindowForCursor } from '../../scene/timeline/stepAxis.ts'
import type { OpenRun } from '../../store/session/openRun.ts'

/** Returns the number of steps at which playback stops in a trace, including the end. */
export function countPlaybackStops(recording: OpenRun['recording'], length = recording.length): number {
  return Math.ceil(recording.timelinePositionOf(length))
}

/**
 * Returns the window of steps that the axis shows. Its length is counted in playback stops. The window moves when the
 * cursor nears its end, but not while `frozen`, so that a dragged thumb stays under the pointer.
 */
export function useStepWindow(opened: OpenRun, frozen: boolean): StepWindow {
  const { recording, length, cursor } = opened
  const [previous, setPrevious] = useState<StepWindow>()
  const stops = countPlaybackStops(recording, length)
  const stopIndex = Math.floor(recording.timelinePositionOf(cursor))
  const keepsWindow = frozen && previous !== undefined && stopIndex >= previous.first && stopIndex <= previous.last
  const stopWindow = keepsWindow && previous.last <= stops ? previous : stepWindowForCursor(previous, stopIndex, stops)
  if (stopWindow !== previous) setPrevious(stopWindow)
  const first = recording.stopAt(stopWindow.first)
  const last = stopWindow.last >= stops ? length : recording.stopAt(stopWindow.last)
  return useMemo(() => ({ first, last }), [first, last])
}
