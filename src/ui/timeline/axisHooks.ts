import { useMemo } from 'react'
import { milestonesInStepRange, type PlacedMilestone, placeMilestones } from '../../scene/timeline/milestoneLayout.ts'
import { createStepAxis, type StepAxis, sliceByKeyRange, type VisibleStepRange } from '../../scene/timeline/stepAxis.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { measureTextWidth } from '../dom/measureText.ts'
import { buildKeyStepMarkers, getStepShowingSummary } from './scrubber/trackMarkers.ts'

/** The font of the current mark's label, which is the widest, as in Scrubber.module.css. */
const LABEL_FONT = '650 13.5px Inter, system-ui, sans-serif'
/** The size from the design, in pixels. Used until the plot has been measured. */
export const DEFAULT_PLOT_SIZE = { width: 1064, height: 176 }

/**
 * Returns the axis for a window of steps. It has space for one more step if messages are still in flight at the end of
 * the run.
 */
export function useStepAxis(opened: LoadedRun, { first, last }: VisibleStepRange, width: number): StepAxis {
  const { recording, isRecording, length } = opened
  const openEnd = useMemo(
    () => !isRecording && last === length && recording.inFlightAt(length).length > 0,
    [recording, isRecording, length, last],
  )
  const end = recording.timelinePositionOf(last)
  return useMemo(
    () => createStepAxis({ first, last }, width, openEnd, recording, end),
    [first, last, width, openEnd, recording, end],
  )
}

/** Labels are shortened to fit between two key steps only if this many pixels remain. Otherwise some are left out. */
const MIN_LABEL_WIDTH = 70
const LABEL_GAP = 10

/**
 * Returns the markers on the track: the key steps, plus the milestones if the key steps alone are too few to navigate
 * by.
 */
export function usePlacedMilestones(
  opened: LoadedRun,
  axis: StepAxis,
  { labels, dotGap, fonts }: { labels: boolean; dotGap: number; fonts: boolean },
): readonly PlacedMilestone[] {
  const { recording, protocol, length } = opened
  const recorded = Math.min(length, axis.last)
  const keySteps = keyStepsOfRun(opened)
  const summaryAt = getStepShowingSummary(opened)
  return useMemo(() => {
    const isWhole = axis.first === 0 && axis.last >= length
    const keyStepsOnly = axis.keyStepInterval !== undefined || (labels && isWhole && keySteps.length > 0)
    const milestones = keyStepsOnly
      ? []
      : milestonesInStepRange(recording.milestones, { first: axis.first, last: recorded })
    // An embed and the presenter bar draw only the milestones of a run in All messages mode.
    const keyStepMarkers =
      keyStepsOnly || labels
        ? sliceByKeyRange(
            buildKeyStepMarkers({ recording, protocol }, keySteps, summaryAt),
            axis.first,
            recorded,
            ({ step }) => step,
          )
        : []
    const markers = [...new Map([...milestones, ...keyStepMarkers].map((mark) => [mark.step, mark])).values()]
    markers.sort((a, b) => a.step - b.step)
    const place = (maxWidth: number) =>
      placeMilestones(markers, axis, {
        left: -44,
        right: axis.width + 34,
        gap: LABEL_GAP,
        dotGap,
        width: (text) =>
          labels ? Math.min(maxWidth, measureTextWidth(text, LABEL_FONT, fonts) + 2) : Number.POSITIVE_INFINITY,
      })
    const placed = place(Number.POSITIVE_INFINITY)
    const maxWidth = (axis.keyStepInterval ?? 0) - LABEL_GAP
    const allFit = placed.every(({ labelX }) => labelX !== undefined)
    return allFit || maxWidth < MIN_LABEL_WIDTH ? placed : place(maxWidth)
  }, [recording, protocol, summaryAt, keySteps, length, recorded, axis, labels, dotGap, fonts])
}
