import { use, useId } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { GanttBarShape } from '../../../scene/timeline/gantt.ts'
import type { VisibleLanes } from '../../../scene/timeline/laneFolding.ts'
import {
  laneOfNode,
  messageTimeRelativeToCursor,
  type SpaceTimeLayout,
  type StepInvolvingFollowedWord,
  type TimelineLaneProvider,
} from '../../../scene/timeline/spaceTimeLayout.ts'
import type { StepAxis } from '../../../scene/timeline/stepAxis.ts'
import type { TimelineRows } from '../../../scene/timeline/timelineRows.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useView } from '../../../store/view.ts'
import { TimelineLaneProviderContext } from '../../narration/useNodeChipStyle.ts'
import { getCursorPosition, getSliderThumbPosition } from '../scrubber/playhead.ts'
import { DiagramLaneNames, DiagramLanes } from './DiagramLanes.tsx'
import { DiagramEvent, DiagramMessage } from './DiagramShapes.tsx'
import { FollowedWordTrail } from './FollowedWordTrail.tsx'
import { GanttBars } from './GanttBars.tsx'
import { InFlightMessageLines } from './InFlightMessageLines.tsx'
import styles from './SpaceTimeDiagram.module.css'
import type { DiagramHover } from './useDiagramHover.ts'

/** How far shapes may extend past the ends of the axis, in pixels: half a dot. */
const BLEED = 8

/** The space-time diagram: one lane per node, with events as dots and messages as arrows between the lanes. */
export function SpaceTimeDiagram({
  opened,
  axis,
  layout,
  gantt,
  touches,
  shown,
  rows,
  hover,
  hint,
}: {
  opened: LoadedRun
  axis: StepAxis
  layout: SpaceTimeLayout
  /** The bars on the lanes. Undefined if the lab has no Gantt chart. */
  gantt: readonly GanttBarShape[] | undefined
  touches: readonly StepInvolvingFollowedWord[]
  shown: VisibleLanes
  rows: TimelineRows
  hover: DiagramHover
  hint: boolean
}) {
  const { cursor, frame } = opened
  const source = use(TimelineLaneProviderContext)
  const clip = useId()
  const hoveredMessage = useView((view) => view.hoveredMessage)
  const marked = useView((view) => view.markedMessages)
  const hoveredEvent = hover.target && 'event' in hover.target ? hover.target.event : undefined
  const inFlight = layout.messages.filter((message) => messageTimeRelativeToCursor(message, cursor) === 'now')
  const tones = new Map(visibleMessages(frame).map(({ record, look }) => [record.id, look.tone]))
  const playhead = { axis, ...getCursorPosition(opened) }
  const { top, bottom } = rows.lanes
  return (
    // Pointer interaction is only a shortcut. The step input and the button at the playhead give the same information.
    // biome-ignore lint/a11y/noStaticElementInteractions: the drawing is hidden from assistive technology
    <g
      data-diagram
      onPointerMove={hover.onMove}
      onPointerLeave={hover.onLeave}
      onClick={hover.onClick}
      className={hover.target ? styles.pointing : undefined}
    >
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
            <FollowedWordTrail touches={touches} lanes={layout.lanes} axis={axis} />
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
          <DiagramMessage
            key={message.id}
            message={message}
            tense={messageTimeRelativeToCursor(message, cursor)}
            highlighted={message.id === hoveredMessage || marked.has(message.id)}
          />
        ))}
        {layout.events.map((event) => (
          <DiagramEvent
            key={event.step}
            event={event}
            scale={layout.scale}
            past={event.step <= cursor}
            highlighted={event.step === hoveredEvent}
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
  if (next?.messageId !== null && next?.messageId !== undefined)
    found.add(laneOfNode(source, next.node, next.input)).add(laneOfNode(source, next.from, next.input))
  return found
}
