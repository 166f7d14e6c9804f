import { type ComponentProps, type PointerEvent, type ReactNode, useMemo } from 'react'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { estimateTextWidth } from '../../scene/graphics/fitText.ts'
import { paintLine } from '../../scene/graphics/tones.ts'
import { placeMilestones } from '../../scene/timeline/milestoneLayout.ts'
import { createStepAxis, type StepAxis } from '../../scene/timeline/stepAxis.ts'
import { PlayButton } from '../controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../controls/TimelineNavigationButtons.tsx'
import { getElementRectInViewport } from '../dom/cssZoom.ts'
import { useMeasuredWidth } from '../hooks/useElementSize.ts'
import { FigureText } from '../marks/FigureText.tsx'
import { LabPageTimeline } from './LabPageFrame.tsx'
import styles from './PageTimeline.module.css'
import type { PagePlayback } from './usePagePlayback.ts'

export const TIMELINE_LANE_HEIGHT = 18
/** On a small screen, more lanes would leave too little height for the figure. */
const MAX_LANES_ON_SMALL_SCREEN = 3

/** A row above the slider. `draw` returns SVG shapes, with y = 0 in the middle of the row. */
interface PageTimelineLane {
  readonly name: string
  draw(axis: StepAxis): ReactNode
}

/** A labeled position below the slider. The short labels are used if the full labels do not all fit. */
interface PageTimelineMark {
  readonly step: number
  readonly label: string
  readonly shortLabel?: string
}

interface PageTimelineProps extends ComponentProps<'section'> {
  playback: PagePlayback
  /** The name of the slider. A time is in seconds. */
  quantity: 'Step' | 'Position' | 'Time'
  /** The noun for a milestone in the labels of the buttons, such as `action`. */
  milestone: string
  /** Says what happens at the current position. */
  detail?: string
  lanes?: readonly PageTimelineLane[]
  marks?: readonly PageTimelineMark[]
  /** The slider continues the time axis of a chart above it, so the buttons go below the slider. */
  isChartAxis?: boolean
}

/** The timeline of a lab page: its position, buttons, lanes and slider. `children` follow the slider. */
export function PageTimeline(props: PageTimelineProps) {
  const { playback, quantity, milestone, detail, lanes, marks, isChartAxis, className = '', children, ...rest } = props
  const { moves, playing, goTo } = playback
  const [now, last] = [playback.now, playback.last].map(formatWithSeparators)
  const isTime = quantity === 'Time'
  const [track, width] = useMeasuredWidth()
  const axis = useMemo(() => createStepAxis({ first: 0, last: playback.last }, width), [playback.last, width])
  return (
    <LabPageTimeline
      className={`${styles.timeline} ${isChartAxis ? styles.chartAxis : ''} ${className}`}
      data-many-lanes={(lanes && lanes.length > MAX_LANES_ON_SMALL_SCREEN) || undefined}
      {...rest}
    >
      <div className={styles.controls} data-aside={isChartAxis}>
        <p>
          {!isTime && `${quantity} `}
          <b>{isTime ? `${now} s` : now}</b> of {isTime ? `${last} s` : last}
          {detail && <span className={styles.detail}>{detail}</span>}
        </p>
        <div data-aside>
          <TimelineNavigationButtons moves={moves} milestone={milestone}>
            {moves.play && <PlayButton playing={playing} onClick={moves.play} />}
          </TimelineNavigationButtons>
        </div>
      </div>
      <div className={styles.track}>
        {lanes && (
          <ul className={styles.names} style={{ lineHeight: `${TIMELINE_LANE_HEIGHT}px` }} aria-hidden="true">
            {lanes.map(({ name }) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        )}
        <div className={styles.plot} ref={track}>
          {lanes && <Lanes lanes={lanes} axis={axis} playback={playback} />}
          <input
            type="range"
            aria-label={quantity}
            aria-valuetext={`${now} of ${last}${isTime ? ' seconds' : ''}${detail ? `: ${detail}` : ''}`}
            max={playback.last}
            value={playback.now}
            onChange={({ target }) => goTo(target.valueAsNumber)}
          />
          {marks && <Marks marks={marks} axis={axis} now={playback.now} />}
        </div>
      </div>
      {children}
    </LabPageTimeline>
  )
}

function Lanes(props: { lanes: readonly PageTimelineLane[]; axis: StepAxis; playback: PagePlayback }) {
  const { lanes, axis, playback } = props
  const [x, height] = [axis.x(playback.now), lanes.length * TIMELINE_LANE_HEIGHT]
  const drag = (event: PointerEvent<SVGSVGElement>) => {
    if (event.type === 'pointerdown') event.currentTarget.setPointerCapture(event.pointerId)
    else if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    // In presenter mode, the page is zoomed, so the lanes are wider on screen than their axis.
    const { left, width } = getElementRectInViewport(event.currentTarget)
    playback.goTo(axis.stepAt(((event.clientX - left) * axis.width) / width))
  }
  return (
    <svg className={styles.lanes} height={height} onPointerDown={drag} onPointerMove={drag} aria-hidden="true">
      <path d={`M${x} 0V${height + 4}`} {...paintLine('strong', 1.5)} />
      {axis.width > 0 &&
        lanes.map(({ name, draw }, i) => (
          <g key={name} data-lane={name} transform={`translate(0 ${(i + 0.5) * TIMELINE_LANE_HEIGHT})`}>
            {draw(axis)}
          </g>
        ))}
      <rect className={styles.cover} x={x + 8} width={Math.max(0, axis.width - x)} height={height} />
    </svg>
  )
}

function Marks({ marks, axis, now }: { marks: readonly PageTimelineMark[]; axis: StepAxis; now: number }) {
  // The back row of a lecture hall must be able to read the labels on a wide screen.
  const size = axis.width > 1300 ? 17 : 13.5
  const width = (text: string) => estimateTextWidth(text, size)
  const place = (labels: readonly PageTimelineMark[]) =>
    placeMilestones(labels, axis, { left: -8, right: axis.width + 8, gap: 10, dotGap: 0, width })
  const full = place(marks)
  const placed = full.every(({ labelX }) => labelX !== undefined)
    ? full
    : place(marks.map(({ step, label, shortLabel = label }) => ({ step, label: shortLabel })))
  return (
    <svg className={styles.marks} height={size + 6} aria-hidden="true">
      {placed.map(
        ({ step, text, x, labelX, labelWidth }) =>
          labelX !== undefined && (
            <g key={step} data-tense={step <= now ? 'past' : 'future'}>
              <path d={`M${x} -5v6`} {...paintLine('muted', 1.5)} />
              <FigureText
                {...{ text, size }}
                x={labelX + labelWidth / 2}
                y={size / 2 + 4}
                anchor="middle"
                weight={500}
                tone={step <= now ? 'plain' : 'muted'}
              />
            </g>
          ),
      )}
    </svg>
  )
}
