import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { DiagramText } from '../../mapreduce/diagrams/diagramParts.tsx'
import { nthEqualPartOfRange } from '../../mapreduce/layout/evenDivision.ts'
import {
  DatanodeRacks,
  MAX_DRAWN_BLOCKS_PER_FILE,
  MAX_RACKS_PER_ROW,
  PartlyFilledBlock,
  StoredReplicaTiles,
} from '../../mapreduce/pages/blocks/storedFileParts.tsx'
import type { HdfsExerciseAnswerProps } from './HdfsExerciseTables.tsx'
import { listShownBlockIndexes } from './shownBlocks.ts'

const WIDTH = 800
const RACKS_Y = 250

const DATANODE_PITCH = 78
const RACK_FRAME_HEIGHT = 66

/**
 * Draws the blocks of the file above the racks. If there are many blocks, each datanode shows only how many replicas it
 * has.
 */
export function HdfsExerciseFigure({ write: settings, placement }: HdfsExerciseAnswerProps) {
  const { blockCount, blockAt, datanodes } = placement
  const indexes = listShownBlockIndexes(blockCount, MAX_DRAWN_BLOCKS_PER_FILE)
  const blocks = blockCount <= MAX_DRAWN_BLOCKS_PER_FILE ? indexes.map((_, index) => blockAt(index)) : undefined
  const racksHeight =
    Math.ceil(settings.racks / MAX_RACKS_PER_ROW) * (settings.datanodesPerRack * DATANODE_PITCH + RACK_FRAME_HEIGHT)
  return (
    <svg
      fontWeight={600}
      viewBox={`0 0 ${WIDTH} ${RACKS_Y + racksHeight}`}
      role="img"
      aria-label="The blocks of the file and their replicas"
    >
      <DiagramText x={0} y={16} size={28} tone="strong">
        The blocks of the file
      </DiagramText>
      {indexes.map((index, slot) => {
        const { from, size, center } = nthEqualPartOfRange(0, WIDTH, MAX_DRAWN_BLOCKS_PER_FILE, 16, slot)
        if (index === undefined) {
          return (
            <DiagramText key="omitted" x={center} y={114} anchor="middle" tone="faint">
              …
            </DiagramText>
          )
        }
        const { bytes } = blockAt(index)
        return (
          <g key={index}>
            <DiagramText x={from} y={62} size={26} tone="faint">
              {blockCount < 100_000 || index < blockCount - 1
                ? `Block ${formatWithSeparators(index + 1)}`
                : 'Last block'}
            </DiagramText>
            <PartlyFilledBlock
              box={{ x: from, y: 84, width: size, height: 60 }}
              filledFraction={bytes / settings.blockBytes}
            />
            <DiagramText x={from} y={168} size={28}>
              {formatExactBinarySize(bytes)}
            </DiagramText>
          </g>
        )
      })}
      <DiagramText x={0} y={RACKS_Y - 26} size={28} tone="strong">
        {blocks ? 'The replicas on each datanode' : 'The number of replicas on each datanode'}
      </DiagramText>
      <DatanodeRacks
        datanodes={datanodes}
        area={{ x: 0, y: RACKS_Y, width: WIDTH, height: racksHeight }}
        isNarrow
        renderDisk={(datanode, space) =>
          blocks ? (
            <StoredReplicaTiles datanode={datanode} blocks={blocks} space={space} />
          ) : (
            <DiagramText x={space.x + space.width} y={space.y + space.height / 2} size={28} anchor="end" tone="strong">
              {formatReplicaCount(findByName(datanodes, datanode)?.replicaCount ?? 0)}
            </DiagramText>
          )
        }
      />
    </svg>
  )
}

const formatReplicaCount = (count: number): string =>
  count.toLocaleString('en', { notation: count < 1e6 ? 'standard' : 'compact' })
