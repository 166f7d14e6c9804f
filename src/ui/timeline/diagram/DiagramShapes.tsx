import { memo } from 'react'
import { crossPath } from '../../../scene/graphics/geometry.ts'
import type { EventMarker, MessageArrow, TimeRelativeToCursor } from '../../../scene/timeline/spaceTimeLayout.ts'
import styles from './SpaceTimeDiagram.module.css'

type MessageProps = { message: MessageArrow; tense: TimeRelativeToCursor; highlighted: boolean }

/** Draws a message as an arrow. It re-renders only when its tense (past, now, future) or its highlight changes. */
export const DiagramMessage = memo(function DiagramMessage({ message, tense, highlighted }: MessageProps) {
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
export const DiagramEvent = memo(function DiagramEvent({ event, scale, past, highlighted }: EventProps) {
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
        <path className={styles.cross} d={crossPath({ x: 0, y: 0 }, 4.5 * scale)} />
      ) : (
        <circle r={(glyph === 'dot' && !changed ? 3.4 : 5) * scale} />
      )}
      {glyph === 'clock' && scale === 1 && <path className={styles.hands} d="M0-3V0H2.6" />}
    </g>
  )
})
