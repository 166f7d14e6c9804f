import { useMemo } from 'react'
import { addNumbersToRepeatedMilestones } from '../../engine/record/milestoneNames.ts'
import { ascendingBy, indexItemsBy } from '../../engine/text/collections.ts'
import { notationOf } from '../../narration/notationOf.ts'
import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import {
  milestonesInStepRange,
  type PositionedTimelineMilestone,
  placeMilestones,
  withLabelAtStep,
} from '../../scene/timeline/milestoneLayout.ts'
import {
  createStepAxis,
  type StepAxis,
  sliceSortedListByKeyRange,
  type VisibleStepRange,
} from '../../scene/timeline/stepAxis.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { measureTextWidth } from '../dom/measureText.ts'
import { describeStepEvent } from './timelineText.ts'

/** A labeled point on the timeline's slider. */
interface TimelineSliderMarker {
  readonly step: number
  readonly label: string
}

const MAX_LABEL_LENGTH = 22

/**
 * Returns the last step, at which the run's summary appears. Returns undefined for a challenge or an incomplete run.
 */
function getStepShowingSummary({ recording, length, scenario }: LoadedRun): number | undefined {
  return recording.complete && length > 0 && scenario.goal === undefined ? length : undefined
}

type RecordedRun = Pick<LoadedRun, 'recording' | 'protocol'>

/**
 * Returns a timeline marker for each key step and for the summary. No parameter depends on the current step, so the
 * caller can memoize the result.
 */
function buildKeyStepMarkers(
  run: RecordedRun,
  keySteps: readonly KeyStepWithStepNumber[],
  summaryAt: number | undefined,
): TimelineSliderMarker[] {
  const labels = new Map(keySteps.map((placed) => [placed.step, labelOf(run, placed)]))
  const endsWithOutcome = keySteps.some(({ step, isDerived }) => isDerived && step === summaryAt)
  if (summaryAt !== undefined && !endsWithOutcome) labels.set(summaryAt, 'Summary')
  return [...labels].map(([step, label]) => ({ step, label }))
}

function labelOf({ recording, protocol }: RecordedRun, { step, definition }: KeyStepWithStepNumber): string {
  if (definition.label !== undefined) return definition.label
  const event = recording.step(step)
  if (event === undefined) return 'Start'
  const isAction = event.kind !== 'message' && event.kind !== 'timer'
  const action = isAction ? describeStepEvent(event, protocol).replace(/^node /, 'Node ') : undefined
  if (action !== undefined && action.length <= MAX_LABEL_LENGTH) return action
  const milestone = addNumbersToRepeatedMilestones(recording.milestones).find((item) => item.step === step)
  return milestone?.label ?? `Step ${formatStepNumber(recording, step)}`
}

/**
 * The font used to measure the timeline's labels. It is the bold font of the current step's label, which needs the most
 * space. It must match TimelineSlider.module.css.
 */
const LABEL_FONT = '600 13px Inter, system-ui, sans-serif'
/** The assumed width of the plot in pixels, until it has been measured. */
export const DEFAULT_TIMELINE_WIDTH = 1064

/** Returns the timeline's axis for a range of steps. */
export function useStepAxis({ recording }: LoadedRun, { first, last }: VisibleStepRange, width: number): StepAxis {
  const end = recording.timelinePositionOf(last)
  return useMemo(() => createStepAxis({ first, last }, width, recording, end), [first, last, width, recording, end])
}

/** Labels may extend a little beyond both ends of the track. */
const labelSpaceOf = (axis: StepAxis) => ({ left: -34, right: axis.width + 40, gap: 10 })

/**
 * Returns the markers on the timeline's track, with their positions. If the whole run is visible and labeled, only its
 * key steps are marked. Otherwise its milestones (notable events, such as "Job done") are marked too. Labels that do
 * not fit are left out, except the label of the current step.
 */
export function useTimelineMarkers(
  opened: LoadedRun,
  axis: StepAxis,
  { labels, dotGap, fonts }: { labels: boolean; dotGap: number; fonts: boolean },
): readonly PositionedTimelineMilestone[] {
  const { recording, protocol, length } = opened
  const recorded = Math.min(length, axis.last)
  const keySteps = keyStepsOfRun(opened)
  const summaryAt = getStepShowingSummary(opened)
  const placed = useMemo(() => {
    const isWhole = axis.first === 0 && axis.last >= length
    const keyStepsOnly = axis.keyStepInterval !== undefined || (labels && isWhole && keySteps.length > 0)
    const milestones = keyStepsOnly
      ? []
      : milestonesInStepRange(recording.milestones, { first: axis.first, last: recorded })
    // In All messages mode, a track without labels shows only the milestones, not the key steps.
    const keyStepMarkers =
      keyStepsOnly || labels ? buildKeyStepMarkers({ recording, protocol }, keySteps, summaryAt) : []
    const visibleMarkers = sliceSortedListByKeyRange(keyStepMarkers, axis.first, recorded, ({ step }) => step)
    const { write } = notationOf(protocol, recording)
    const markers = Array.from(
      indexItemsBy([...milestones, ...visibleMarkers], (mark) => mark.step).values(),
      (mark) => {
        const label = write(mark.label)
        return label === mark.label ? mark : { ...mark, label }
      },
    )
    markers.sort(ascendingBy('step'))
    return placeMilestones(markers, axis, {
      ...labelSpaceOf(axis),
      dotGap,
      width: (text) => (labels ? measureTextWidth(text, LABEL_FONT, fonts) + 2 : Infinity),
    })
  }, [recording, protocol, summaryAt, keySteps, length, recorded, axis, labels, dotGap, fonts])
  return withLabelAtStep(placed, opened.cursor, labelSpaceOf(axis))
}
