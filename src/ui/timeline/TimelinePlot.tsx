import { useMemo, useState } from 'react'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import type { SharedLabViews } from '../../scene/sharedLabViews.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { findForkPoints } from '../../scene/timeline/forks.ts'
import { findViolationRanges } from '../../scene/timeline/violationRanges.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useMeasuredSize } from '../hooks/useElementSize.ts'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../hooks/useMediaQuery.ts'
import { FeatureSlot } from '../slots.tsx'
import { DEFAULT_TIMELINE_WIDTH, useTimelineMarkers } from './axisHooks.ts'
import { countStepsInTimelineOverview, TimelineOverview } from './scrubber/TimelineOverview.tsx'
import { TimelineSlider } from './scrubber/TimelineSlider.tsx'
import { useOverviewDrag } from './scrubber/useTimelineSliderDrag.ts'
import styles from './TimelinePlot.module.css'
import { useTimelineAxis } from './useTimelineAxis.ts'

const DESKTOP_TRACK_SIZES = { height: 3, dot: 3.75, thumb: 9.5 }
const PHONE_TRACK_SIZES = { height: 3, dot: 3.75, thumb: 10 }
/** Dots that are closer than this many pixels would overlap. */
const MIN_DOT_GAP = 13
/** The vertical positions of the parts, in pixels. */
const ROWS = { trackY: 21.5, dragAreaTop: 0 }
const ROWS_BELOW_OVERVIEW = { trackY: 29.5, dragAreaTop: 16 }
const OVERVIEW_Y = 8.5

interface TimelinePlotProps {
  opened: LoadedRun
  lab: SharedLabViews
}

/** The right part of the timeline: the scrubber, and above it the overview of a long run. */
export function TimelinePlot({ opened, lab }: TimelinePlotProps) {
  const { recording, length, protocol, tree, branch } = opened
  const { config } = tree.branch(branch).scenario
  const [box, size] = useMeasuredSize()
  const width = size?.width || DEFAULT_TIMELINE_WIDTH
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const fontsLoaded = useFontsLoaded()

  const [dragging, setDragging] = useState(false)
  const { axis, isPartial } = useTimelineAxis(opened, width, dragging)
  const lastRevealedStep = opened.frame.revealsFuture ? length : opened.cursor
  const lastOnAxis = Math.min(lastRevealedStep, axis.last)
  const numberOf = (step: number) => formatStepNumber(recording, step)

  const rows = isPartial ? ROWS_BELOW_OVERVIEW : ROWS
  const milestones = useTimelineMarkers(opened, axis, { labels: !phone, dotGap: MIN_DOT_GAP, fonts: fontsLoaded })
  const violations = useMemo(() => {
    const steps = { first: axis.first, last: lastOnAxis }
    return findViolationRanges(
      recording,
      propertySuiteOf(protocol, { config }).properties,
      steps,
      config,
      lab.hiddenProperties?.(config),
    )
  }, [recording, protocol, axis.first, lastOnAxis, lab, config])
  const forks = useMemo(() => findForkPoints(tree.branches, branch), [tree, branch])
  const shownForks = forks.filter(({ step }) => step >= axis.first && step <= axis.last)

  const overviewDrag = useOverviewDrag(box, countStepsInTimelineOverview(opened), width, length)

  return (
    <div className={styles.plot} ref={box}>
      <TimelineSlider
        opened={opened}
        axis={axis}
        rows={rows}
        sizes={phone ? PHONE_TRACK_SIZES : DESKTOP_TRACK_SIZES}
        milestones={milestones.filter(({ step }) => step <= lastRevealedStep)}
        forks={shownForks}
        violations={violations}
        origin={box}
        onDragging={setDragging}
        surface={
          isPartial && (
            <div
              className={styles.overview}
              style={{ top: OVERVIEW_Y - 9 }}
              title={`Steps ${numberOf(axis.first)} to ${numberOf(axis.last)} of ${numberOf(length)}`}
              data-overview-grip
              {...overviewDrag}
            />
          )
        }
      >
        {isPartial && <TimelineOverview opened={opened} axis={axis} y={OVERVIEW_Y} />}
        <FeatureSlot name="TimelineOverlay" axis={axis} trackY={rows.trackY} />
      </TimelineSlider>
    </div>
  )
}
