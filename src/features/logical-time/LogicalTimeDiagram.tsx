import { useMemo, useState } from 'react'
import { flushSync } from 'react-dom'
import type { CutConsistencyResult, EventCut } from '../../engine/logical-time/consistentCut.ts'
import {
  type LogicalEvent,
  letterLabelOfEvent,
  type MessageBetweenEvents,
} from '../../engine/logical-time/eventHistory.ts'
import { findCausalPath } from '../../engine/logical-time/happensBefore.ts'
import { truncateTextToWidth } from '../../scene/graphics/fitText.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { CausalPastAndFutureShading } from './CausalPastAndFutureShading.tsx'
import { DraggableCutLine } from './DraggableCutLine.tsx'
import { computeCutPositionsOnLanes, layOutLogicalMessageArrow, layOutLogicalTimeDiagram } from './diagramLayout.ts'
import type { EventHistoryWithSelection } from './diagramModel.ts'
import { describeLogicalEvent } from './eventText.ts'
import { LogicalEventDot } from './LogicalEventDot.tsx'
import styles from './LogicalTimeDiagram.module.css'
import type { TimestampKind } from './settings.ts'
import { NODE_NAME_COLUMN_WIDTH, useDiagramScroll, useScrollToPosition } from './useDiagramScroll.ts'

interface EventDiagramProps {
  opened: LoadedRun
  model: EventHistoryWithSelection
  timestamps: TimestampKind
  /** Whether to hide the timestamps of events after the current step, so that students can work them out. */
  hidesFutureTimestamps: boolean
  verdict: CutConsistencyResult | undefined
  onChoose(event: LogicalEvent): void
  onCutChange(cut: EventCut): void
}

/** A space-time diagram with one dot per event. It scrolls if the run is too large for the stage. */
export function LogicalTimeDiagram(props: EventDiagramProps) {
  const { opened, model, timestamps, hidesFutureTimestamps, verdict, onChoose, onCutChange } = props
  const { history, chosen, cut } = model
  const { cursor } = opened
  const { box, size, isNearView, onScroll, reveal } = useDiagramScroll()
  const layout = useMemo(() => {
    // Subtract 1 pixel, because the measured width may be rounded up, which would cause a scrollbar.
    const space = { width: (size?.width ?? 0) - NODE_NAME_COLUMN_WIDTH - 1, height: size?.height ?? 0 }
    return layOutLogicalTimeDiagram(history, timestamps, space)
  }, [history, timestamps, size])
  const { placeOf, width, height, laneYs } = layout
  const current = history.events.findLast(({ step }) => step <= cursor)
  const [first, second] = chosen
  const [focusedIndex, setFocusedIndex] = useState<number>()
  const [cutGroup, setCutGroup] = useState<SVGGElement | null>(null)
  const isWiderThanView = size !== undefined && width > size.width - NODE_NAME_COLUMN_WIDTH
  const tabStop = history.events[focusedIndex ?? -1] ?? current ?? history.events[0]
  // Scroll to the current event, the cut and the chosen event. If several of them change at once, the last call wins.
  const [initialCut] = useState(cut)
  useScrollToPosition(reveal, current && size && placeOf(current))
  useScrollToPosition(reveal, initialCut && size && { x: Math.max(...computeCutPositionsOnLanes(layout, initialCut)) })
  useScrollToPosition(reveal, first && size && placeOf(second ?? first))

  const path =
    (first && second && (findCausalPath(history, first, second) ?? findCausalPath(history, second, first))) || []
  const offending = new Set(verdict?.receivedButNotSent)
  const inFlight = new Set(verdict?.inFlight)
  const crossingOf = (message: MessageBetweenEvents) =>
    offending.has(message) ? 'offending' : inFlight.has(message) ? 'in-flight' : undefined
  const toneOf = ({ messages, step }: LogicalEvent) => {
    if (messages.some((message) => offending.has(message))) return 'offending'
    return step === cursor ? 'now' : step < cursor ? 'past' : 'future'
  }

  function moveFocus(target: LogicalEvent | undefined): void {
    if (target === undefined) return
    flushSync(() => setFocusedIndex(target.index))
    reveal(placeOf(target))
    box.current
      ?.querySelector<SVGElement>(`[data-logical-event="${letterLabelOfEvent(target)}"]`)
      ?.focus({ preventScroll: true })
  }

  return (
    <div ref={box} className={styles.scroll} onScroll={onScroll} data-key-object>
      <svg className={styles.names} width={NODE_NAME_COLUMN_WIDTH} height={height} aria-hidden="true">
        {isWiderThanView && (
          <text className={styles.scrollHint} x={NODE_NAME_COLUMN_WIDTH - 6} y={13}>
            ‹ Scroll ›
          </text>
        )}
        {history.nodes.map((node, lane) => (
          <text key={lane} x={NODE_NAME_COLUMN_WIDTH - 8} y={(laneYs[lane] as number) + 5}>
            <title>{formatNodeName(node)}</title>
            {truncateTextToWidth(String(node), NODE_NAME_COLUMN_WIDTH - 10, 14)}
          </text>
        ))}
      </svg>
      <div className={styles.drawing}>
        <svg
          width={width}
          height={height}
          role="group"
          aria-label="Events. Use the up and down arrow keys to move between events, and Enter to choose an event."
        >
          {first && <CausalPastAndFutureShading layout={layout} event={first} />}
          {laneYs.map((y) => (
            <path key={y} className={styles.lane} d={`M0 ${y}H${width}`} />
          ))}
          {path.length > 0 && (
            <polyline
              className={styles.causalPath}
              points={path
                .map(placeOf)
                .flatMap(({ x, y }) => [x, y])
                .join(' ')}
            />
          )}
          {history.messages.map((message) => {
            const { record, send, receive = send, isLost } = message
            const { line, head } = layOutLogicalMessageArrow(layout, message)
            return (
              isNearView(placeOf(send).x, placeOf(receive).x) && (
                <g
                  key={record.id}
                  className={styles.arrow}
                  data-crossing={crossingOf(message)}
                  data-message={record.id}
                  data-tense={receive.step <= cursor ? 'past' : 'future'}
                  data-lost={isLost || undefined}
                >
                  <path className={styles.arrowLine} d={line} />
                  <path className={styles.arrowEnd} d={head} />
                </g>
              )
            )
          })}
          <g ref={setCutGroup} />
          {history.events.map((event) => {
            const place = placeOf(event)
            return (
              (event === tabStop || isNearView(place.x, place.x)) && (
                <LogicalEventDot
                  key={event.index}
                  event={event}
                  place={place}
                  description={describeLogicalEvent(event, opened)}
                  timestamps={hidesFutureTimestamps && event.step > cursor ? 'none' : timestamps}
                  tone={toneOf(event)}
                  isChosen={chosen.includes(event)}
                  isTabStop={event === tabStop}
                  onChoose={() => onChoose(event)}
                  onMoveFocus={(offset) => moveFocus(history.events[event.index + offset])}
                />
              )
            )
          })}
        </svg>
        {cut && cutGroup && (
          <DraggableCutLine
            layout={layout}
            cut={cut}
            lineGroup={cutGroup}
            onChange={onCutChange}
            onReveal={(x) => reveal({ x })}
          />
        )}
      </div>
    </div>
  )
}
