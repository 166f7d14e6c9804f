import { useMemo, useState } from 'react'
import { type StepWindow, stepWindowForCursor } from '../../scene/stepAxis.ts'
import type { OpenRun } from '../../store/opened.ts'

/** Returns the number of steps at which playback stops in a trace, including the end. */
export function stopsOf(recording: OpenRun['recording'], length = recording.length): number {
  return Math.ceil(recording.timelinePositionOf(length))
}

/**
 * Returns the window of steps that the axis shows. Its length is counted in playback stops. The window moves when the
 * cursor nears its end, but not while `frozen`, so that a dragged thumb stays under the pointer.
 */
export function useStepWindow(opened: OpenRun, frozen: boolean): StepWindow {
  const { recording, length, cursor } = opened
  const [held, setHeld] = useState<StepWindow>()
  const stops = stopsOf(recording, length)
  const place = Math.floor(recording.timelinePositionOf(cursor))
  const keeps = frozen && held !== undefined && place >= held.first && place <= held.last
  const places = keeps && held.last <= stops ? held : stepWindowForCursor(held, place, stops)
  if (places !== held) setHeld(places)
  const first = recording.stopAt(places.first)
  const last = places.last >= stops ? length : recording.stopAt(places.last)
  return useMemo(() => ({ first, last }), [first, last])
}
