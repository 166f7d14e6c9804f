import { useId, useRef } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import { type MessageArrow, pointOnMessageArrow } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { MessageEmphasis } from '../../../scene/visibleMessages.ts'
import type { PlayheadPosition } from '../scrubber/playhead.ts'
import { usePlayheadAnimation } from '../scrubber/playhead.ts'
import styles from './SpaceTimeDiagram.module.css'

interface InFlightMessageLinesProps {
  messages: readonly MessageArrow[]
  /** The emphasis of each message. As in the figure, the narrated message is the boldest. */
  tones: ReadonlyMap<MessageId, MessageEmphasis>
  playhead: PlayheadPosition
}

/** Draws each message in flight as a solid line up to the playhead, with a dot at its current position. */
export function InFlightMessageLines({ messages, tones, playhead }: InFlightMessageLinesProps) {
  const clip = useId()
  const covered = useRef<SVGRectElement>(null)
  const dots = useRef(new Map<MessageId, SVGCircleElement>())
  usePlayheadAnimation(playhead, (x) => {
    covered.current?.setAttribute('width', String(Math.max(0, x + 400)))
    for (const message of messages) {
      const at = pointOnMessageArrow(message, x)
      const dot = dots.current.get(message.id)
      dot?.setAttribute('cx', at.x.toFixed(1))
      dot?.setAttribute('cy', at.y.toFixed(1))
    }
  })
  return (
    <g className={styles.flights}>
      <clipPath id={clip}>
        <rect ref={covered} x={-400} y={-50} height={400} />
      </clipPath>
      {messages.map((message) => (
        <g key={message.id} data-flight={message.id} data-tone={tones.get(message.id)}>
          <path className={styles.solid} d={message.line} clipPath={`url(#${clip})`} />
          <circle
            ref={(dot) => {
              if (dot === null) dots.current.delete(message.id)
              else dots.current.set(message.id, dot)
            }}
            className={styles.now}
            r={tones.get(message.id) === 'told' ? 5.5 : 4.5}
          />
        </g>
      ))}
    </g>
  )
}
