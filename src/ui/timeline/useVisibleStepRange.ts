import { useMemo, useState } from 'react'
import { type VisibleStepRange, visibleStepRangeForCursor } from '../../scene/timeline/stepAxis.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** Returns how many of a run's first `length` steps the → key visits. The last of these steps always counts. */
export function countStepsVisitedByPlayback(recording: LoadedRun['recording'], length = recording.length): number {
  return Math.ceil(recording.timelinePositionOf(length))
}

/**
 * Returns the range of steps that the timeline shows. Steps that playback skips do not count toward its size.
 *
 * The range moves when the current step nears its end. While `frozen` is true, it stays in place, so that a dragged
 * thumb stays under the pointer.
 */
export function useVisibleStepRange(opened: LoadedRun, frozen: boolean): VisibleStepRange {
  const { recording, length, cursor } = opened
  const [previous, setPrevious] = useState<VisibleStepRange>()
  const stops = countStepsVisitedByPlayback(recording, length)
  const stopIndex = Math.floor(recording.timelinePositionOf(cursor))
  const keepsWindow = frozen && previous !== undefined && stopIndex >= previous.first && stopIndex <= previous.last
  const stopWindow =
    keepsWindow && previous.last <= stops ? previous : visibleStepRangeForCursor(previous, stopIndex, stops)
  if (stopWindow !== previous) setPrevious(stopWindow)
  const first = recording.stopAt(stopWindow.first)
  const last = stopWindow.last >= stops ? length : recording.stopAt(stopWindow.last)
  return useMemo(() => ({ first, last }), [first, last])
}
