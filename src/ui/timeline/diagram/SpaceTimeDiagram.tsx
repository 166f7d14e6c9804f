import { memo, use, useId, useRef } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { createCrossMarkSvgPath, ORIGIN_POINT } from '../../../scene/graphics/geometry.ts'
import type { GanttBarShape } from '../../../scene/timeline/gantt.ts'
import type { VisibleLanes } from '../../../scene/timeline/laneFolding.ts'
import type { EventMarker, MessageArrow, PastNowOrFuture } from '../../../scene/timeline/spaceTimeLayout.ts'
import {
  classifyMessageAsPastNowOrFuture,
  laneOfNode,
  pointOnMessageArrow,
  type SpaceTimeLayout,
  type StepInvolvingFollowedWord,
  type TimelineLaneProvider,
} from '../../../scene/timeline/spaceTimeLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { TimelineRowPositions } from '../../../scene/timeline/timelineRows.ts'
import type { MessageEmphasis } from '../../../scene/visibleMessages.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useView } from '../../../store/view.ts'
import { TimelineLaneProviderContext } from '../../narration/useNodeChipStyle.ts'
import type { PlayheadPositionOnAxis } from '../scrubber/playhead.ts'
import { getPlayheadStepPosition, getSliderThumbPosition, usePlayheadAnimation } from '../scrubber/playhead.ts'
import { DiagramLaneNames, DiagramLanes } from './DiagramLanes.tsx'
import { FollowedWordTimelineMarkers } from './FollowedWordTimelineMarkers.tsx'
import { GanttBars } from './GanttBars.tsx'
import { PlayheadClipPath } from './PlayheadClipPath.tsx'
import styles from './SpaceTimeDiagram.module.css'
import type { SpaceTimeDiagramHoverState } from './useDiagramHover.ts'

type MessageProps = {
  message: Pick<MessageArrow, 'id' | 'lost' | 'line' | 'head'>
  tense: PastNowOrFuture
  highlighted: boolean
}

/** Draws a message as an arrow. It re-renders only when its tense (past, now, future) or its highlight changes. */
export const DiagramMessageArrow = memo(function DiagramMessageArrow({ message, tense, highlighted }: MessageProps) {
  return (
    <g
      className={styles.message}
      data-message={message.id}
      data-tense={tense}
      data-lost={message.lost || undefined}
      data-highlighted={highlighted || undefined}
    >
      <path className={styles.path} d={message.line} />
      {tense !== 'now' && <path className={message.lost ? styles.lostAt : styles.head} d={message.head} />}
    </g>
  )
})

type EventProps = { event: EventMarker; scale: number; past: boolean; highlighted: boolean }

/** Draws an event on its lane. */
const DiagramEvent = memo(function DiagramEvent({ event, scale, past, highlighted }: EventProps) {
  const { glyph, changed, step, x, y } = event
  return (
    <g
      className={styles.event}
      transform={`translate(${x.toFixed(1)} ${y})`}
      data-event={step}
      data-glyph={glyph}
      data-changed={changed || undefined}
      data-tense={past ? 'past' : 'future'}
      data-highlighted={highlighted || undefined}
    >
      {glyph === 'cross' ? (
        <path className={styles.cross} d={createCrossMarkSvgPath(ORIGIN_POINT, 4.5 * scale)} />
      ) : (
        <circle r={(glyph === 'dot' && !changed ? 3.4 : 5) * scale} />
      )}
      {glyph === 'clock' && scale === 1 && <path className={styles.hands} d="M0-3V0H2.6" />}
    </g>
  )
})

/** How far shapes may extend past the ends of the axis, in pixels: half a dot. */
const BLEED = 8

interface SpaceTimeDiagramProps {
  opened: LoadedRun
  axis: StepAxis
  layout: SpaceTimeLayout
  /** The bars on the lanes. Undefined if the lab has no Gantt chart. */
  gantt: readonly GanttBarShape[] | undefined
  touches: readonly StepInvolvingFollowedWord[]
  shown: VisibleLanes
  rows: TimelineRowPositions
  hover: SpaceTimeDiagramHoverState
  hint: boolean
}

/** The space-time diagram: one lane per node, with events as dots and messages as arrows between the lanes. */
export function SpaceTimeDiagram(props: SpaceTimeDiagramProps) {
  const { opened, axis, layout, gantt, touches, shown, rows, hover, hint } = props
  const { cursor, frame } = opened
  const source = use(TimelineLaneProviderContext)
  const clip = useId()
  const hoveredMessage = useView((view) => view.hoveredMessage)
  const marked = useView((view) => view.markedMessages)

  const inFlight = layout.messages.filter((message) => classifyMessageAsPastNowOrFuture(message, cursor) === 'now')
  const tones = new Map(visibleMessages(frame).map(({ record, look }) => [record.id, look.tone]))
  const playhead = { axis, ...getPlayheadStepPosition(opened) }
  const { top, bottom } = rows.lanes
  return (
    <g data-diagram {...hover.handlers} className={hover.target ? styles.pointing : undefined}>
      <clipPath id={clip}>
        <rect x={-BLEED} y={-20} width={axis.width + 2 * BLEED} height={bottom + 60} />
      </clipPath>
      <rect
        className={styles.surface}
        x={-BLEED}
        y={0}
        width={axis.width + 2 * BLEED}
        height={Math.max(0, bottom + 8)}
      />
      <DiagramLanes lanes={layout.lanes} axis={axis} />
      <DiagramLaneNames
        recording={opened.recording}
        lanes={layout.lanes}
        cursor={cursor}
        active={getActiveLanes(opened, source)}
      />
      {hint && (
        <text className={styles.hint} x={-16} y={rows.hintY}>
          +{shown.folded} {shown.foldedAreIdle ? 'idle' : 'more'}
        </text>
      )}
      <g clipPath={`url(#${clip})`}>
        {gantt && (
          <GanttBars bars={gantt} playhead={getSliderThumbPosition(opened, axis)}>
            <FollowedWordTimelineMarkers touches={touches} lanes={layout.lanes} axis={axis} />
          </GanttBars>
        )}
        {/* An event that affects the whole network is a vertical line across all lanes. */}
        {layout.world.map(({ step, kind, x }) => (
          <path
            key={step}
            className={styles.world}
            data-event={step}
            data-kind={kind}
            d={`M${x.toFixed(1)} ${top - 8}V${bottom + 8}`}
          />
        ))}
        {layout.messages.map((message) => (
          <DiagramMessageArrow
            key={message.id}
            message={message}
            tense={classifyMessageAsPastNowOrFuture(message, cursor)}
            highlighted={message.id === hoveredMessage || marked.has(message.id)}
          />
        ))}
        {layout.events.map((event) => (
          <DiagramEvent
            key={event.step}
            event={event}
            scale={layout.scale}
            past={event.step <= cursor}
            highlighted={areEqualAsJson(hover.target, { event: event.step })}
          />
        ))}
        <InFlightMessageLines messages={inFlight} tones={tones} playhead={playhead} />
      </g>
    </g>
  )
}

/** Returns the lanes of the node that acted last and of the sender and receiver of the next message. */
function getActiveLanes({ frame }: LoadedRun, source: TimelineLaneProvider | undefined): ReadonlySet<Address | null> {
  const { last, next } = frame
  const found = new Set<Address | null>([laneOfNode(source, last?.node, last?.input)])
  if (next?.messageId != null)
    found.add(laneOfNode(source, next.node, next.input)).add(laneOfNode(source, next.from, next.input))
  return found
}

interface InFlightMessageLinesProps {
  messages: readonly MessageArrow[]
  /** The emphasis of each message. As in the figure, the narrated message is the boldest. */
  tones: ReadonlyMap<MessageId, MessageEmphasis>
  playhead: PlayheadPositionOnAxis
}

/** Draws each message in flight as a solid line up to the playhead, with a dot at its current position. */
function InFlightMessageLines({ messages, tones, playhead }: InFlightMessageLinesProps) {
  const clip = useId()

  return (
    <g className={styles.flights}>
      <PlayheadClipPath id={clip} playhead={playhead} height={400} />
      {messages.map((message) => (
        <g key={message.id} data-flight={message.id} data-tone={tones.get(message.id)}>
          <path className={styles.solid} d={message.line} clipPath={`url(#${clip})`} />
          <InFlightDot message={message} playhead={playhead} radius={tones.get(message.id) === 'told' ? 5.5 : 4.5} />
        </g>
      ))}
    </g>
  )
}

function InFlightDot({
  message,
  playhead,
  radius,
}: {
  message: MessageArrow
  playhead: PlayheadPositionOnAxis
  radius: number
}) {
  const dot = useRef<SVGCircleElement>(null)
  usePlayheadAnimation(playhead, (playheadX) => {
    const { x, y } = pointOnMessageArrow(message, playheadX)
    dot.current?.setAttribute('cx', x.toFixed(1))
    dot.current?.setAttribute('cy', y.toFixed(1))
  })
  return <circle ref={dot} className={styles.now} r={radius} />
}
