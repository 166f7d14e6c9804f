import { useId, useMemo, useState } from 'react'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { findById } from '../../engine/text/collections.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { findForkPoints } from '../../scene/timeline/forks.ts'
import { layOutGanttBars } from '../../scene/timeline/gantt.ts'
import {
  type DiagramHoverTarget,
  layOutSpaceTimeDiagram,
  pointOnMessageArrow,
  type SpaceTimeLayout,
  type TimelineLaneProvider,
} from '../../scene/timeline/spaceTimeLayout.ts'
import { layOutTimelineRows } from '../../scene/timeline/timelineRows.ts'
import { findViolationRanges } from '../../scene/timeline/violationRanges.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useFollowedWord } from '../../store/view.ts'
import { HiddenAnswerPlaceholder } from '../controls/HiddenAnswerPlaceholder.tsx'
import { useMeasuredSize } from '../hooks/useElementSize.ts'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'
import { COMPACT_MEDIA_QUERY, PHONE_MEDIA_QUERY, TOUCH_MEDIA_QUERY, useMediaQuery } from '../hooks/useMediaQuery.ts'
import { FeatureSlot } from '../slots.tsx'
import { DEFAULT_TIMELINE_PLOT_SIZE, useTimelineMarkers } from './axisHooks.ts'
import { CurrentStepDetailsButton } from './diagram/CurrentStepDetailsButton.tsx'
import { DiagramTooltip, type DiagramTooltipAnchor } from './diagram/DiagramTooltip.tsx'
import { ScreenReaderEventTable } from './diagram/ScreenReaderEventTable.tsx'
import { SpaceTimeDiagram } from './diagram/SpaceTimeDiagram.tsx'
import { useDiagramHover } from './diagram/useDiagramHover.ts'
import { useVisibleLanes } from './diagram/useVisibleLanes.ts'
import { getFractionalStepOfPlayhead, getPlayheadStepPosition } from './scrubber/playhead.ts'
import { countStepsInTimelineOverview, TimelineOverview } from './scrubber/TimelineOverview.tsx'
import { TimelineSlider } from './scrubber/TimelineSlider.tsx'
import { useOverviewDrag } from './scrubber/useTimelineSliderDrag.ts'
import styles from './TimelinePlot.module.css'
import { useTimelineAxis } from './useTimelineAxis.ts'

const DESKTOP_TRACK_SIZES = { height: 3, dot: 3.75, thumb: 9.5 }
const PHONE_TRACK_SIZES = { height: 3, dot: 3.75, thumb: 10 }
/** Dots that are closer than this many pixels would overlap. */
const MIN_DOT_GAP = 13

interface TimelinePlotProps {
  opened: LoadedRun
  lab: TimelineLaneProvider
  hidesDiagram: boolean
}

/** The right part of the timeline: the space-time diagram, the overview and the scrubber on a shared axis. */
export function TimelinePlot({ opened, lab, hidesDiagram }: TimelinePlotProps) {
  const { recording, isRecording, length, protocol, tree, branch } = opened
  const { config } = tree.branch(branch).scenario
  const [box, size] = useMeasuredSize()
  const width = size?.width || DEFAULT_TIMELINE_PLOT_SIZE.width
  const height = size?.height || DEFAULT_TIMELINE_PLOT_SIZE.height
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const hasDiagram = !hidesDiagram
  const isCompact = useMediaQuery(COMPACT_MEDIA_QUERY)
  const touch = useMediaQuery(TOUCH_MEDIA_QUERY)
  const fontsLoaded = useFontsLoaded()
  const tipId = useId()

  const [dragging, setDragging] = useState(false)
  const { axis, window, isPartial } = useTimelineAxis(opened, width, dragging, hasDiagram)
  const lastRevealedStep = opened.frame.revealsFuture ? length : opened.cursor
  const recorded = Math.min(lastRevealedStep, window.last)
  const lastOnAxis = Math.min(lastRevealedStep, axis.last)
  const numberOf = (step: number) => formatStepNumber(recording, step)

  const shown = useVisibleLanes(opened, window, lab, height, isCompact, isPartial, hasDiagram)
  const hint = shown.folded > 0 && !isCompact
  const rows = useMemo(
    () => layOutTimelineRows({ height, overview: isPartial, hint, scrubberOnly: !hasDiagram, touch }),
    [height, isPartial, hint, hasDiagram, touch],
  )
  const bars = useMemo(
    () => (hasDiagram ? lab.bars?.(recording, lastRevealedStep) : undefined),
    [hasDiagram, lab, recording, lastRevealedStep],
  )
  const isGantt = bars !== undefined
  const layout = useMemo(() => {
    if (!hasDiagram) return EMPTY_LAYOUT
    const drawnAxis = { ...axis, first: window.first, last: window.last }
    const extent = { recorded, isRecording }
    const full = layOutSpaceTimeDiagram(recording, extent, shown.addresses, drawnAxis, rows.lanes, lab)
    return isGantt ? withoutMessages(full) : full
  }, [hasDiagram, recording, recorded, isRecording, shown.addresses, axis, window, rows.lanes, lab, isGantt])
  const gantt = useMemo(
    () => bars && layOutGanttBars(bars, shown.addresses, axis, rows.lanes, lastOnAxis),
    [bars, shown.addresses, axis, rows.lanes, lastOnAxis],
  )
  const followed = useFollowedWord()
  const touches = useMemo(
    () => (followed === undefined ? [] : (lab.touches?.(recording, length, config, followed) ?? [])),
    [lab, recording, length, config, followed],
  )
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

  const hover = useDiagramHover(box, layout, recording)
  const overviewDrag = useOverviewDrag(box, countStepsInTimelineOverview(opened), width, length)
  const playheadX = axis.x(getFractionalStepOfPlayhead(getPlayheadStepPosition(opened)))
  const tipAt = hover.target && getTooltipAnchor(hover.target, layout, width)

  return (
    <div className={styles.plot} ref={box}>
      <TimelineSlider
        opened={opened}
        axis={axis}
        rows={{ ...rows, lineTop: hasDiagram ? rows.lanes.top - (isCompact ? 8 : 10) : undefined }}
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
              style={{ top: rows.overviewY - 9 }}
              title={`Steps ${numberOf(window.first)} to ${numberOf(window.last)} of ${numberOf(length)}`}
              data-overview-grip
              {...overviewDrag}
            />
          )
        }
      >
        {isPartial && <TimelineOverview opened={opened} axis={axis} y={rows.overviewY} />}
        {hasDiagram && (
          <SpaceTimeDiagram
            opened={opened}
            axis={axis}
            layout={layout}
            gantt={gantt}
            touches={touches.filter(({ step }) => step <= lastRevealedStep)}
            shown={shown}
            rows={rows}
            hover={hover}
            hint={hint}
          />
        )}
        <FeatureSlot name="TimelineOverlay" axis={axis} layout={layout} trackY={rows.trackY} />
      </TimelineSlider>
      {hasDiagram && lastRevealedStep < length && (
        <HiddenAnswerPlaceholder
          className={styles.cover}
          style={{ left: playheadX + 10, height: rows.lanes.bottom + 4 }}
        >
          Hidden while you predict
        </HiddenAnswerPlaceholder>
      )}
      {hasDiagram && (
        <CurrentStepDetailsButton opened={opened} x={playheadX} tipId={tipId} onTargetChange={hover.point} />
      )}
      {hasDiagram && (
        <ScreenReaderEventTable recording={recording} first={window.first} last={recorded} names={protocol} />
      )}
      {hover.target && tipAt && (
        <DiagramTooltip id={tipId} opened={opened} target={hover.target} at={tipAt} width={width} />
      )}
    </div>
  )
}

const EMPTY_LAYOUT: SpaceTimeLayout = { lanes: [], events: [], world: [], messages: [], scale: 1 }

/** A Gantt chart shows no messages, and only the events in which a node goes down or comes back. */
function withoutMessages(layout: SpaceTimeLayout): SpaceTimeLayout {
  const events = layout.events.filter(({ glyph }) => glyph === 'cross' || glyph === 'back')
  return { ...layout, events, messages: [] }
}

/** Returns the extent of an event or message in the diagram, so that its tooltip can be placed next to it. */
function getTooltipAnchor(
  target: DiagramHoverTarget,
  { events, world, messages }: SpaceTimeLayout,
  width: number,
): DiagramTooltipAnchor | undefined {
  if ('event' in target) {
    const event = events.find(({ step }) => step === target.event)
    if (event !== undefined) return { left: event.x, right: event.x, y: event.y }
    const mark = world.find(({ step }) => step === target.event)
    return mark && { left: mark.x, right: mark.x, y: 40 }
  }
  const message = findById(messages, target.message)
  if (message === undefined) return undefined
  const [left, right] = [Math.max(0, message.from.x), Math.min(width, message.to.x)]
  return { left, right, y: pointOnMessageArrow(message, (left + right) / 2).y }
}
