import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { ThumbnailLabel, ThumbnailMessagePath } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const CENTER = { x: 112, y: 66 }
const RADIUS = 54

const xy = ({ x, y }: Point) => `${x} ${y}`

/** The ring, with labels on the joining node and its future neighbors. */
function Drawing({ frame }: { frame: Frame }) {
  const size = 2 ** (frame.config as ChordConfig).bits
  const stateOf = (id: number) => frame.state(id) as ChordState
  const pointOf = (id: number, radius = RADIUS): Point => ({
    x: Math.round(CENTER.x + radius * Math.sin((2 * Math.PI * id) / size)),
    y: Math.round(CENTER.y - radius * Math.cos((2 * Math.PI * id) / size)),
  })
  const ids = frame.addresses.map(Number)
  const joining = ids.find((id) => stateOf(id).predecessor === null) as number
  const successor = stateOf(joining).successor as number
  const labeled = [joining, successor, stateOf(successor).predecessor]
  const keys = ids.flatMap((id) => Object.keys(stateOf(id).keys).map(Number))
  const halfway = (joining + successor) / 2
  const message = pointOf(halfway, 4)
  return (
    <>
      <circle cx={CENTER.x} cy={CENTER.y} r={RADIUS} fill="none" stroke="var(--band-b)" strokeWidth={7.5} />
      {keys.map((key) => (
        <path key={key} d={`M${xy(pointOf(key))}m0-3.5l3.5 3.5-3.5 3.5-3.5-3.5z`} fill="var(--key)" />
      ))}
      <path
        d={`M${xy(pointOf(joining, RADIUS + 13))}Q${xy(pointOf(halfway, RADIUS + 42))} ${xy(pointOf(successor - 1.5, RADIUS + 12))}`}
        fill="none"
        stroke="var(--ink-2)"
        strokeWidth={1.5}
        markerEnd="url(#head-finger)"
      />
      {frame.inFlight.map(({ id, from, to }) => (
        <g key={id}>
          <ThumbnailMessagePath
            behind={`M${xy(pointOf(Number(from), RADIUS - 15))}L${xy(message)}`}
            ahead={`M${xy(message)}L${xy(pointOf(Number(to), RADIUS - 16))}`}
          />
          <circle cx={message.x} cy={message.y} r={5} fill="var(--msg)" />
        </g>
      ))}
      {ids.map((id) => {
        const at = pointOf(id)
        const isJoining = id === joining
        return (
          <g key={id}>
            <circle
              cx={at.x}
              cy={at.y}
              r={labeled.includes(id) ? 12.5 : 6}
              fill={isJoining ? 'var(--join-tint)' : 'var(--node)'}
              stroke={isJoining ? 'var(--join)' : 'var(--ink)'}
              strokeWidth={labeled.includes(id) ? 1.9 : 1.4}
              strokeDasharray={isJoining ? '3.5 2.5' : undefined}
            />
            {labeled.includes(id) && (
              <ThumbnailLabel at={at} fontWeight={650} fill={isJoining ? 'var(--join-ink)' : 'var(--ink)'}>
                {id}
              </ThumbnailLabel>
            )}
          </g>
        )
      })}
    </>
  )
}

/** Node 50 has found its successor and sends it a notify message. */
export const chordTopicThumbnail: TopicThumbnail = { scenario: 'chord-join-50', step: 10, Drawing }
