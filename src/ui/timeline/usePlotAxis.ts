import { useMemo } from 'react'
import { keyStepAxis } from '../../scene/timeline/keyStepAxis.ts'
import { MAX_WINDOW_STEPS, type StepAxis, type StepWindow } from '../../scene/timeline/stepAxis.ts'
import { usePlayer } from '../../store/player/player.ts'
import { keyStepStops } from '../../store/player/stops.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useStepAxis } from './axisHooks.ts'
import { countPlaybackStops, useStepWindow } from './useStepWindow.ts'

/** In Key steps mode, the diagram of a longer run is drawn only around the cursor. */
const MAX_DRAWN_STEPS = 400

interface PlotAxis {
  readonly axis: StepAxis
  /** The steps whose events and messages are drawn. */
  readonly window: StepWindow
  /** Whether the axis shows only a part of the run, and so needs an overview. */
  readonly isPartial: boolean
}

/** The axis of the timeline: the whole run in Key steps mode, a window of evenly spaced steps in All messages mode. */
export function usePlotAxis(opened: OpenRun, width: number, dragging: boolean): PlotAxis {
  const { recording, isRecording, cursor } = opened
  const byKeySteps = usePlayer((player) => player.steppingMode === 'beats') && !isRecording
  const nearCursor = useStepWindow(opened, dragging)
  const evenAxis = useStepAxis(opened, nearCursor, width)
  const stops = byKeySteps ? keyStepStops(opened) : []
  if (cursor < (stops[0] ?? 0)) stops.unshift(0)
  // A string, so that the axis is rebuilt only when its stops change.
  const stopList = stops.length > 1 ? stops.join() : undefined
  const axis = useMemo(
    () => (stopList === undefined ? undefined : keyStepAxis(stopList.split(',').map(Number), width, recording)),
    [stopList, width, recording],
  )
  return useMemo(() => {
    if (axis === undefined) {
      return { axis: evenAxis, window: nearCursor, isPartial: countPlaybackStops(recording) > MAX_WINDOW_STEPS }
    }
    const fits = width / axis.spacing <= MAX_DRAWN_STEPS
    const window = fits ? axis : { first: Math.max(axis.first, nearCursor.first), last: nearCursor.last }
    return { axis, window, isPartial: false }
  }, [axis, evenAxis, nearCursor, recording, width])
}
