import { memo } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import {
  type CursorTense,
  type EventMarker,
  lossCrossPath,
  type MessageArrow,
  messageTense,
  type NetworkEventMarker,
} from '../../../scene/timeline/spaceTimeLayout.ts'
import styles from './SpaceTimeDiagram.module.css'

/**
 * Draws the messages as arrows. A message re-renders only when its tense (past, now, future) or its highlight changes.
 */
export function DiagramMessages({
  messages,
  cursor,
  highlighted,
  marked,
}: {
  messages: readonly MessageArrow[]
  cursor: number
  highlighted: MessageId | undefined
  /** Additional messages to highlight. */
  marked: ReadonlySet<MessageId>
}) {
  return (
    <g>
      {messages.map((message) => (
        <Message
          key={message.id}
          message={message}
          tense={messageTense(message, cursor)}
          highlighted={message.id === highlighted || marked.has(message.id)}
        />
      ))}
    </g>
  )
}

const Message = memo(function Message({
  message,
  tense,
  highlighted,
}: {
  message: MessageArrow
  tense: CursorTense
  highlighted: boolean
}) {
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

/** Draws the events on their lanes. */
export function DiagramEvents({
  events,
  scale,
  cursor,
  highlighted,
}: {
  events: readonly EventMarker[]
  scale: number
  cursor: number
  highlighted: number | undefined
}) {
  return (
    <g>
      {events.map((event) => (
        <EventDot
          key={event.step}
          event={event}
          scale={scale}
          past={event.step <= cursor}
          highlighted={event.step === highlighted}
        />
      ))}
    </g>
  )
}

const EventDot = memo(function Event({
  event,
  scale,
  past,
  highlighted,
}: {
  event: EventMarker
  scale: number
  past: boolean
  highlighted: boolean
}) {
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
        <path className={styles.cross} d={lossCrossPath({ x: 0, y: 0 }, 4.5 * scale)} />
      ) : (
        <circle r={(glyph === 'dot' && !changed ? 3.4 : 5) * scale} />
      )}
      {glyph === 'clock' && scale === 1 && <path className={styles.hands} d="M0-3V0H2.6" />}
    </g>
  )
})

/** Draws each event that affects the whole network as a vertical line across all lanes. */
export const DiagramNetworkEvents = memo(function World({
  marks,
  top,
  bottom,
}: {
  marks: readonly NetworkEventMarker[]
  top: number
  bottom: number
}) {
  return (
    <g>
      {marks.map(({ step, kind, x }) => (
        <path
          key={step}
          className={styles.world}
          data-event={step}
          data-kind={kind}
          d={`M${x.toFixed(1)} ${top}V${bottom}`}
        />
      ))}
    </g>
  )
})
