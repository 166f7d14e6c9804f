import type { Frame } from '../../../engine/record/frame.ts'
import { displayedOperationsAt, readQuorumOf, writeQuorumOf } from '../../../labs/quorum/model/displayedOperations.ts'
import type { QuorumNodeState } from '../../../protocols/quorum/messages.ts'
import { ThumbnailLabel } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const MARGIN = 6
const WIDTH = 198
const HEIGHT = 52

/** The replicas with their values, inside the outlines of a write quorum and a read quorum. */
function Drawing({ frame }: { frame: Frame }) {
  const { key = '', put, get } = displayedOperationsAt(frame)
  const replicas = frame.addresses.flatMap((address) => {
    const state = frame.state(address) as QuorumNodeState
    return state.role === 'replica' ? [{ name: String(address), value: state.copies[key]?.value }] : []
  })
  const pitch = WIDTH / replicas.length
  /** Returns the horizontal extent of a quorum. Its replicas must be next to each other in the row. */
  const spanOf = (members: readonly string[]) => ({
    x: MARGIN + pitch * replicas.findIndex(({ name }) => members.includes(name)),
    width: pitch * members.length,
  })
  const [written, read] = [writeQuorumOf(put), readQuorumOf(get)]
  const [writeSpan, readSpan] = [spanOf(written), spanOf(read)]
  const overlap = spanOf(written.filter((name) => read.includes(name)))
  return (
    <>
      <rect {...overlap} y={41} height={HEIGHT - 6} rx={10} fill="var(--key)" fillOpacity={0.22} />
      <g fill="none" stroke="var(--ink)" strokeWidth={1.75}>
        <rect {...writeSpan} y={35} height={HEIGHT} rx={12} />
        <rect {...readSpan} y={41} height={HEIGHT} rx={12} strokeDasharray="5 3.5" />
      </g>
      {replicas.map(({ name, value }, i) => {
        const at = { x: MARGIN + pitch * (i + 0.5), y: 64 }
        const isLatest = value === put?.value
        return (
          <g key={name}>
            <circle
              cx={at.x}
              cy={at.y}
              r={17}
              fill="var(--node)"
              stroke={isLatest ? 'var(--ink)' : 'var(--ink-3)'}
              strokeWidth={1.6}
            />
            <ThumbnailLabel at={at} fontWeight={650} fill={isLatest ? 'var(--key-ink)' : 'var(--ink-3)'}>
              {value}
            </ThumbnailLabel>
          </g>
        )
      })}
      <ThumbnailLabel at={{ x: writeSpan.x + writeSpan.width / 2, y: 21 }}>write quorum</ThumbnailLabel>
      <ThumbnailLabel at={{ x: readSpan.x + readSpan.width / 2, y: 107 }}>read quorum</ThumbnailLabel>
    </>
  )
}

/** A read has reached one stale replica and one replica that has the latest write. */
export const quorumTopicThumbnail: TopicThumbnail = { scenario: 'quorum-overlap', step: 59, Drawing }
