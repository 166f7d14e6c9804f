import type { Frame } from '../../../engine/record/frame.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { buildHdfsViewModel } from '../../../labs/hdfs/model/hdfsViewModel.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { ThumbnailFileIcon, ThumbnailLabeledBox, ThumbnailMessagePath } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const RACK_PITCH = 71
const STORED = { fill: 'var(--key)' }
const EXPECTED = { fill: 'var(--join-tint)', stroke: 'var(--join)', strokeDasharray: '3 2' }

/** Racks of datanodes, and a block that travels along the write pipeline. */
function Drawing({ frame }: { frame: Frame }) {
  const { racks } = buildHdfsViewModel(frame as Frame<MapReduceState>, frame.config as MapReduceConfig)
  const datanodes = racks.flatMap(({ datanodes }, column) =>
    datanodes.map(({ name, blocks }, row) => ({ name, blocks, x: 6 + RACK_PITCH * column, y: 53 + 36 * row })),
  )
  const transfers = frame.inFlight.flatMap((message) => {
    const [from, to] = [message.from, message.to].map((end) => findByName(datanodes, end))
    return from && to ? [{ id: message.id, from, to, middle: (from.x + to.x) / 2 + 38 }] : []
  })
  return (
    <>
      <ThumbnailLabeledBox box={{ x: 124, y: 4, width: 84, height: 26 }} label="namenode" />
      {racks.map(({ name }, column) => (
        <rect key={name} x={1 + RACK_PITCH * column} y={48} width={66} height={78} rx={7} fill="var(--sunken)" />
      ))}
      {datanodes.map(({ name, blocks: [block], x, y }) => (
        <g key={name}>
          <g fill="var(--paper)" strokeWidth={1.5}>
            <rect x={x} y={y} width={56} height={32} rx={5} stroke={block ? 'var(--ink)' : 'var(--line-2)'} />
            <circle cx={x + 13} cy={y + 16} r={6} stroke="var(--ink-2)" />
          </g>
          {block && (
            <ThumbnailFileIcon
              at={{ x: x + 28, y: y + 6 }}
              side={20}
              {...(block.status === 'stored' ? STORED : EXPECTED)}
            />
          )}
        </g>
      ))}
      {transfers.map(({ id, from, to, middle }) => (
        <g key={id}>
          <ThumbnailMessagePath
            behind={`M${from.x + 38} ${from.y + 6}V42q0-6 6-6H${middle}`}
            ahead={`M${middle} 36H${to.x + 32}q6 0 6 6V${to.y + 4}`}
          />
          <ThumbnailFileIcon at={{ x: middle - 10, y: 26 }} side={20} fill="var(--msg)" />
        </g>
      ))}
    </>
  )
}

/** The first datanode has stored the first block and forwards it. */
export const hdfsTopicThumbnail: TopicThumbnail = { scenario: 'mapreduce-hdfs-blocks', step: 16, Drawing }
