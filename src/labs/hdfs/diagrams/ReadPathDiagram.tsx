import { sort } from 'd3-array'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { DiagramArrow, DiagramBox, DiagramText } from '../../mapreduce/diagrams/diagramParts.tsx'
import { DIAGRAM_WIDTH, ScaledDiagram } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import type { DatanodeViewModel, HdfsViewModel } from '../model/hdfsViewModel.ts'
import { DiagramBlockTiles } from './BlockTiles.tsx'
import type { HdfsDiagramProps } from './diagramProps.ts'
import {
  BLOCK_READ_MESSAGE_KINDS,
  type BlockReadMessageKind,
  type BlockReadProgress,
  traceLatestBlockRead,
} from './readPath.ts'

const CLIENT_WIDTH = 270
const SERVER_X = 1010
const DATANODE_WIDTH = 368
const SERVER_GAP = 90
const MAX_LISTED_BLOCKS = 2

const MESSAGE_TITLES: Record<BlockReadMessageKind, string> = {
  locate: '(file name, block ID)',
  located: '(block ID, block location)',
  read: '(block ID, byte range)',
  data: 'block data',
}

/** Draws the four messages of a read. Two go between client and namenode, and two between client and datanode. */
export function ReadPathDiagram({ frame, hdfs, area }: HdfsDiagramProps) {
  const path = traceLatestBlockRead(frame)
  const shownBlock = path.block ?? hdfs.files[0]?.blocks[0]?.id
  const storesBlock = ({ blocks }: DatanodeViewModel) => blocks.some(({ id }) => id === shownBlock)
  const rank = (datanode: DatanodeViewModel) => (datanode.name === path.datanode ? 0 : storesBlock(datanode) ? 1 : 2)
  const datanodes = sort(hdfs.datanodes, rank)
  return (
    <ScaledDiagram area={area} name="readPath">
      {(height) => {
        const serverHeight = (height - SERVER_GAP) / 2
        const datanodeY = serverHeight + SERVER_GAP
        const namenode = { x: SERVER_X, y: 0, width: DIAGRAM_WIDTH - SERVER_X, height: serverHeight }
        return (
          <>
            <DiagramBox
              box={{ x: 0, y: 0, width: CLIENT_WIDTH, height }}
              radius={24}
              look="strong"
              label="HDFS client"
              fontSize={36}
            />
            <NamespaceBox box={namenode} hdfs={hdfs} block={path.block} />
            {datanodes.slice(0, 2).map((datanode, i) => {
              const x = i === 0 ? SERVER_X : DIAGRAM_WIDTH - DATANODE_WIDTH
              const box = { x, y: datanodeY, width: DATANODE_WIDTH, height: serverHeight }
              return <DatanodeBox key={datanode.name} box={box} datanode={datanode} block={path.block} />
            })}
            <ControlArrows top={serverHeight} bottom={datanodeY} />
            {path.contents.map((_, i) => (
              <ReadMessage
                key={i}
                path={path}
                index={i}
                y={(i < 2 ? 0 : datanodeY) + serverHeight * (i % 2 === 0 ? 0.3 : 0.82)}
              />
            ))}
          </>
        )
      }}
    </ScaledDiagram>
  )
}

function ReadMessage({ path: { contents }, index, y }: { path: BlockReadProgress; index: number; y: number }) {
  const kind = BLOCK_READ_MESSAGE_KINDS[index] as BlockReadMessageKind
  const isLatest = index === contents.length - 1
  const [fromX, toX] = index % 2 === 0 ? [CLIENT_WIDTH, SERVER_X] : [SERVER_X, CLIENT_WIDTH]
  const x = (fromX + toX) / 2
  const label = truncateLabel(contents[index] ?? '', 32)
  return (
    <g data-read-message={kind}>
      <DiagramArrow
        points={[
          [fromX, y],
          [toX, y],
        ]}
        tone={isLatest ? 'current' : 'done'}
        width={kind === 'data' ? 20 : 5}
      />
      <DiagramText x={x} y={y - 54} anchor="middle" size={32} tone={isLatest ? 'current' : 'label'}>
        {index + 1}. {MESSAGE_TITLES[kind]}
      </DiagramText>
      <DiagramBox
        box={rectCenteredAt({ x, y }, estimateTextWidth(label, 30) + 56, 54)}
        radius={kind === 'data' ? 4 : 27}
        look={isLatest ? 'current' : 'plain'}
        label={label}
      />
    </g>
  )
}

interface ServerBoxProps {
  box: PixelRect
  /** The block that the client reads. */
  block: string | undefined
}

function NamespaceBox({ box, hdfs, block }: ServerBoxProps & { hdfs: HdfsViewModel }) {
  const file = hdfs.files.find(({ blocks }) => blocks.some(({ id }) => id === block)) ?? hdfs.files[0]
  const blocks = file?.blocks ?? []
  const first = Math.max(0, blocks.findIndex(({ id }) => id === block) - MAX_LISTED_BLOCKS + 1)
  return (
    <>
      <DiagramBox box={box} radius={24} look="strong" />
      <DiagramText x={box.x + 30} y={44} size={36} tone="strong">
        Namenode
      </DiagramText>
      <DiagramText x={box.x + box.width - 30} y={44} anchor="end" tone="faint">
        File namespace
      </DiagramText>
      <DiagramText x={box.x + 30} y={130} size={32}>
        {truncateLabel(file?.name ?? 'No files', 12)}
      </DiagramText>
      {blocks.slice(first, first + MAX_LISTED_BLOCKS).map(({ id, locations }, i) => (
        <DiagramBox
          key={id}
          box={{ x: box.x + 270, y: 100 + 76 * i, width: box.width - 300, height: 60 }}
          radius={8}
          look={id === block ? 'changed' : 'group'}
          label={truncateLabel(`${id} → ${locations.map(({ datanode }) => datanode).join(', ')}`, 26)}
        />
      ))}
    </>
  )
}

function DatanodeBox({ box, datanode, block }: ServerBoxProps & { datanode: DatanodeViewModel }) {
  const disk = { x: box.x + 20, y: box.y + 88, width: box.width - 40, height: box.height - 108 }
  return (
    <>
      <DiagramBox box={box} radius={24} look={datanode.isUp ? 'strong' : 'failed'} />
      <DiagramText x={box.x + 30} y={box.y + 44} size={36} tone="strong">
        Datanode {truncateLabel(datanode.name, 5)}
      </DiagramText>
      <DiagramBox box={disk} look="group" />
      <DiagramText x={disk.x + 16} y={disk.y + 34} tone="faint">
        Linux file system
      </DiagramText>
      <DiagramBlockTiles
        box={{ x: disk.x + 16, y: disk.y + 76, width: disk.width - 32, height: disk.height - 92 }}
        blocks={datanode.blocks.map(({ id }) => id)}
        highlighted={[block]}
      />
    </>
  )
}

/** Draws the heartbeat traffic between the namenode and the datanodes, which is not part of a read. */
function ControlArrows({ top, bottom }: { top: number; bottom: number }) {
  const [down, up] = [SERVER_X + 60, DIAGRAM_WIDTH - 60]
  const y = (top + bottom) / 2
  return (
    <>
      <DiagramArrow
        points={[
          [down, top],
          [down, bottom],
        ]}
        tone="planned"
      />
      <DiagramText x={down + 20} y={y} size={28} tone="faint">
        instructions
      </DiagramText>
      <DiagramArrow
        points={[
          [up, bottom],
          [up, top],
        ]}
        tone="planned"
      />
      <DiagramText x={up - 20} y={y} size={28} anchor="end" tone="faint">
        datanode state
      </DiagramText>
    </>
  )
}
