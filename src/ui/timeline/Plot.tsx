import { useId, useMemo, useRef, useState } from 'react'
import { findForkPoints } from '../../scene/forks.ts'
import { layOutGanttBars } from '../../scene/gantt.ts'
import { layOutTimelineRows } from '../../scene/plotRows.ts'
import {
  type LaneSource,
  layOutSpaceTime,
  pointOnMessageArrow,
  type SpaceTimeLayout,
  type SpaceTimeTarget,
} from '../../scene/spaceTime.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { findViolationRanges } from '../../scene/violations.ts'
import type { OpenRun } from '../../store/opened.ts'
import { useView } from '../../store/view.ts'
import { Cover } from '../Cover.tsx'
import { ArrivalsOnTimeline } from '../futures/ArrivalsOnTimeline.tsx'
import { useSize } from '../useSize.ts'
import { LinksOnTimeline } from '../why/LinksOnTimeline.tsx'
import { Diagram } from './Diagram.tsx'
import { Overview, overviewTotal } from './Overview.tsx'
import styles from './Plot.module.css'
import { Probe } from './Probe.tsx'
import { playheadPlace, playheadStep } from './playhead.ts'
import { Scrubber } from './Scrubber.tsx'
import { StepTable } from './StepTable.tsx'
import { Tip, type TipPlace } from './Tip.tsx'
import { useFonts } from './useFonts.ts'
import { useHover } from './useHover.ts'
import { useLanes } from './useLanes.ts'
import { LOW, PHONE, TOUCH, useMedia } from './useMedia.ts'
import { usePlotAxis } from './usePlotAxis.ts'
import { useOverviewDrag } from './useScrubbing.ts'
import { UNMEASURED, useMilestones } from './useTrace.ts'

const DESK_LOOK = { height: 5, dot: 5.5, thumb: 9 }
const PHONE_LOOK = { height: 5, dot: 5, thumb: 10 }
/** Dots that are closer than this many pixels would overlap. */
const DOT_GAP = 13

/** The right part of the timeline: the space-time diagram, the overview and the scrubber on a shared axis. */
export function Plot({ opened, lab }: { opened: OpenRun; lab: LaneSource }) {
  const { recording, isRecording, length, protocol, tree, branch } = opened
  const { config } = tree.branch(branch).scenario
  const box = useRef<HTMLDivElement>(null)
  const size = useSize(box)
  const width = size?.width || UNMEASURED.width
  const height = size?.height || UNMEASURED.height
  const phone = useMedia(PHONE)
  const low = useMedia(LOW)
  const touch = useMedia(TOUCH)
  const fonts = useFonts()
  const tipId = useId()

  const [dragging, setDragging] = useState(false)
  const { axis, window, isPartial: long } = usePlotAxis(opened, width, dragging)
  const predicting = !opened.frame.revealsFuture
  const told = predicting ? opened.cursor : length
  const recorded = Math.min(told, window.last)
  const lastOnAxis = Math.min(told, axis.last)
  const numberOf = (step: number) => formatStepNumber(recording, step)

  const shown = useLanes(opened, window, lab, height, low, long)
  const hint = shown.folded > 0 && !low
  const rows = useMemo(
    () => layOutTimelineRows({ height, overview: long, hint, scrubberOnly: phone, touch }),
    [height, long, hint, phone, touch],
  )
  const bars = useMemo(() => lab.bars?.(recording, told), [lab, recording, told])
  const isGantt = bars !== undefined
  const layout = useMemo(
    () =>
      phone
        ? EMPTY
        : withoutMessages(
            isGantt,
            layOutSpaceTime(
              recording,
              { recorded, isRecording },
              shown.addresses,
              { ...axis, first: window.first, last: window.last },
              rows.lanes,
              lab,
            ),
          ),
    [phone, recording, recorded, isRecording, shown.addresses, axis, window, rows.lanes, lab, isGantt],
  )
  const gantt = useMemo(
    () => bars && layOutGanttBars(bars, shown.addresses, axis, rows.lanes, lastOnAxis),
    [bars, shown.addresses, axis, rows.lanes, lastOnAxis],
  )
  const followed = useView((view) => view.followedWord)
  const touches = useMemo(
    () => (followed === undefined ? [] : (lab.touches?.(recording, length, config, followed) ?? [])),
    [lab, recording, length, config, followed],
  )
  const milestones = useMilestones(opened, axis, { labels: !phone, dotGap: DOT_GAP, fonts })
  const violations = useMemo(() => {
    const steps = { first: axis.first, last: lastOnAxis }
    return findViolationRanges(recording, protocol.suite.properties, steps, config, lab.hiddenProperties?.(config))
  }, [recording, protocol, axis.first, lastOnAxis, lab, config])
  const forks = useMemo(() => findForkPoints(tree.branches, branch), [tree, branch])
  const shownForks = forks.filter(({ step }) => step >= axis.first && step <= axis.last)

  const hover = useHover(box, layout, recording)
  const overviewDrag = useOverviewDrag(box, overviewTotal(opened), width, length)
  const tipAt = hover.target && placeOf(hover.target, layout, width)

  return (
    <div className={styles.plot} ref={box}>
      <Scrubber
        opened={opened}
        axis={axis}
        rows={{ ...rows, lineTop: phone ? undefined : rows.lanes.top - (low ? 8 : 10) }}
        sizes={phone ? PHONE_LOOK : DESK_LOOK}
        milestones={milestones.filter(({ step }) => step <= told)}
        forks={shownForks}
        violations={violations}
        origin={box}
        onDragging={setDragging}
        surface={
          long && (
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
        {long && <Overview opened={opened} axis={axis} y={rows.overviewY} />}
        {!phone && (
          <Diagram
            opened={opened}
            axis={axis}
            layout={layout}
            gantt={gantt}
            touches={predicting ? touches.filter(({ step }) => step <= opened.cursor) : touches}
            shown={shown}
            rows={rows}
            hover={hover}
            hint={hint}
          />
        )}
        <LinksOnTimeline axis={axis} lanes={layout.lanes} trackY={rows.trackY} />
        <ArrivalsOnTimeline axis={axis} layout={layout} trackY={rows.trackY} />
      </Scrubber>
      {!phone && told < length && (
        <Cover
          className={styles.cover}
          style={{ left: axis.x(playheadStep(playheadPlace(opened))) + 10, height: rows.lanes.bottom + 4 }}
        >
          Hidden while you predict
        </Cover>
      )}
      {!phone && (
        <Probe
          opened={opened}
          x={axis.x(playheadStep(playheadPlace(opened)))}
          tipId={tipId}
          onTargetChange={hover.point}
        />
      )}
      {!phone && <StepTable recording={recording} first={window.first} last={recorded} names={protocol} />}
      {hover.target && tipAt && <Tip id={tipId} opened={opened} target={hover.target} at={tipAt} width={width} />}
    </div>
  )
}

const EMPTY: SpaceTimeLayout = { lanes: [], events: [], world: [], messages: [], scale: 1 }

/** A Gantt chart shows no messages, and only the events in which a node goes down or comes back. */
function withoutMessages(isGantt: boolean, layout: SpaceTimeLayout): SpaceTimeLayout {
  if (!isGantt) return layout
  const events = layout.events.filter(({ glyph }) => glyph === 'cross' || glyph === 'back')
  return { ...layout, events, messages: [] }
}

/** Returns the extent of an event or message in the diagram, so that its tooltip can be placed next to it. */
function placeOf(
  target: SpaceTimeTarget,
  { events, world, messages }: SpaceTimeLayout,
  width: number,
): TipPlace | undefined {
  if ('event' in target) {
    const event = events.find(({ step }) => step === target.event)
    if (event !== undefined) return { left: event.x, right: event.x, y: event.y }
    const mark = world.find(({ step }) => step === target.event)
    return mark && { left: mark.x, right: mark.x, y: 40 }
  }
  const message = messages.find(({ id }) => id === target.message)
  if (message === undefined) return undefined
  const [left, right] = [Math.max(0, message.from.x), Math.min(width, message.to.x)]
  return { left, right, y: pointOnMessageArrow(message, (left + right) / 2).y }
}
