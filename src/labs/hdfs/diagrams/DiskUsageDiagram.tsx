import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { DiagramArrow, DiagramBox, DiagramText } from '../../mapreduce/diagrams/diagramParts.tsx'
import { DIAGRAM_WIDTH, ScaledDiagram } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import { nthEqualPartOfRange } from '../../mapreduce/layout/evenDivision.ts'
import { findNamenodeState } from '../../mapreduce/model/nodeStates.ts'
import type { DatanodeViewModel } from '../model/hdfsViewModel.ts'
import type { HdfsDiagramProps } from './diagramProps.ts'

const TOP = 70
const LABEL_HEIGHT = 106
const ARROW_Y = 24

/** Draws each datanode's disk as a stack of blocks, so that full and empty disks can be compared. */
export function DiskUsageDiagram({ frame, hdfs: { datanodes, blockBytes }, area }: HdfsDiagramProps) {
  const move = findNamenodeState(frame)?.balancing?.moves.find(({ phase }) => phase === 'copying')
  const columnOf = (name: string) =>
    nthEqualPartOfRange(
      0,
      DIAGRAM_WIDTH,
      datanodes.length,
      70,
      datanodes.findIndex((datanode) => datanode.name === name),
    )
  const [fromX, toX] = move ? [columnOf(move.from).center, columnOf(move.to).center] : [0, 0]
  return (
    <ScaledDiagram area={area} name="disks">
      {(height) => (
        <>
          {datanodes.map((datanode) => {
            const { from, size } = columnOf(datanode.name)
            const box = { x: from, y: TOP, width: size, height: height - TOP - LABEL_HEIGHT }
            const moving = datanode.name === move?.from ? move.block : undefined
            return <Disk key={datanode.name} datanode={datanode} box={box} blockBytes={blockBytes} moving={moving} />
          })}
          {move && (
            <>
              <DiagramArrow
                points={[
                  [fromX, TOP],
                  [fromX, ARROW_Y],
                  [toX, ARROW_Y],
                  [toX, TOP],
                ]}
                tone="current"
              />
              <DiagramBox
                box={rectCenteredAt({ x: (fromX + toX) / 2, y: ARROW_Y }, 240, 48)}
                radius={24}
                look="current"
                label={`move ${move.block}`}
              />
            </>
          )}
        </>
      )}
    </ScaledDiagram>
  )
}

interface DiskProps {
  readonly datanode: DatanodeViewModel
  readonly box: PixelRect
  readonly blockBytes: number
  /** The block that is being moved away from this disk. */
  readonly moving: string | undefined
}

function Disk({ datanode: { name, isUp, blocks, used, disk = used }, box, blockBytes, moving }: DiskProps) {
  const slotHeight = (box.height - 12) / Math.max(1, blocks.length, disk / blockBytes)
  const [center, bottom] = [box.x + box.width / 2, box.y + box.height]
  return (
    <g data-disk={name}>
      <DiagramBox box={box} look={isUp ? 'group' : 'failed'} radius={12} />
      {blocks.map(({ id, status }, i) => (
        <DiagramBox
          key={id}
          box={{
            x: box.x + 10,
            y: bottom - 4 - (i + 1) * slotHeight,
            width: box.width - 20,
            height: 0.88 * slotHeight,
          }}
          radius={4}
          look={status === 'coming' ? 'planned' : id === moving ? 'changed' : 'data'}
          label={slotHeight >= 36 ? id : undefined}
          fontSize={28}
        />
      ))}
      <DiagramText x={center} y={bottom + 36} anchor="middle" size={44} tone="strong">
        {Math.round((100 * used) / disk)}% full
      </DiagramText>
      <DiagramText x={center} y={bottom + 86} anchor="middle">
        Datanode {truncateLabel(name, 5)}
      </DiagramText>
    </g>
  )
}
