import { useMemo } from 'react'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { createAxisWithEvenKeyStepSpacing } from '../../scene/timeline/keyStepAxis.ts'
import { MAX_VISIBLE_STEPS, type StepAxis } from '../../scene/timeline/stepAxis.ts'
import { useModeOfTimeline } from '../../store/player/openedStep.ts'
import { listStepsVisitedInKeyStepMode } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useStableValue } from '../hooks/useStableValue.ts'
import { useStepAxis } from './axisHooks.ts'
import { countStepsVisitedByPlayback, useVisibleStepRange } from './useVisibleStepRange.ts'

interface PlotAxis {
  readonly axis: StepAxis
  /** Whether the axis shows only a part of the run, and so needs an overview. */
  readonly isPartial: boolean
}

/**
 * Returns the timeline's axis. It shows the whole run, with evenly spaced key steps. In All messages mode, a long run
 * needs evenly spaced steps instead, so the axis shows the steps around the cursor.
 */
export function useTimelineAxis(opened: LoadedRun, width: number, dragging: boolean): PlotAxis {
  const { recording, isRecording, cursor, length } = opened
  const isKeyStepMode = useModeOfTimeline() === 'keySteps'
  const isLong = countStepsVisitedByPlayback(recording) > MAX_VISIBLE_STEPS
  const byKeySteps = !isRecording && (isKeyStepMode || !isLong)
  const nearCursor = useVisibleStepRange(opened, dragging)
  const evenAxis = useStepAxis(opened, nearCursor, width)
  const stops = byKeySteps ? listStepsVisitedInKeyStepMode(opened) : []
  // In All messages mode, the steps before the first key step and after the last key step must be reachable too.
  if ((isKeyStepMode ? cursor : 0) < (stops[0] ?? 0)) stops.unshift(0)
  if (!isKeyStepMode && (stops.at(-1) ?? length) < length) stops.push(length)
  const stableStops = useStableValue(stops, areEqualAsJson)
  const axis = useMemo(
    () =>
      stableStops.length > 1
        ? createAxisWithEvenKeyStepSpacing(stableStops, width, recording, isKeyStepMode)
        : undefined,
    [stableStops, width, recording, isKeyStepMode],
  )
  return axis === undefined ? { axis: evenAxis, isPartial: isLong } : { axis, isPartial: false }
}
