import { groups } from 'd3-array'
import {
  APPENDED_RECORD_MB,
  HDFS_BLOCK_MB,
  type StoredFile,
} from '../../../../experiments/mapreduce/pages/blocks/storedFile.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { DiagramBox, DiagramText, divideEvenly } from '../../diagrams/diagramParts.tsx'

/** The file's row always has space for this many blocks, so that nothing moves when a record is appended. */
const BLOCK_SLOTS = 4
const FILE_ROW = { y: 96, height: 100 } as const
const RACKS_Y = 330

interface StoredFileFigureProps {
  readonly file: StoredFile
  /** The size of the file before any record was appended. */
  readonly written_mb: number
  readonly size: ElementSize
}

/** Draws a file's blocks to scale, above the datanodes that store their replicas. */
export function StoredFileFigure({ file, written_mb, size: { width, height } }: StoredFileFigureProps) {
  const isNarrow = width < 1000
  const racks = groups(file.datanodes, ({ rack }) => rack)
  return (
    <>
      <DiagramText x={0} y={20} size={34} tone="strong">
        The file
      </DiagramText>
      {file.blocks.map(({ size_mb }, index) => {
        const { from, size } = divideEvenly(0, width, BLOCK_SLOTS, 16, index)
        const boxOf = (start_mb: number, length_mb: number): PixelRect => ({
          ...FILE_ROW,
          x: from + (start_mb * size) / HDFS_BLOCK_MB,
          width: (length_mb * size) / HDFS_BLOCK_MB,
        })
        const offset_mb = index * HDFS_BLOCK_MB
        const original_mb = Math.min(HDFS_BLOCK_MB, written_mb - offset_mb)
        const records = file.recordOffsets_mb.map((at) => at - offset_mb).filter((at) => at >= 0 && at < HDFS_BLOCK_MB)
        const padding_mb = size_mb - Math.max(0, original_mb) - records.length * APPENDED_RECORD_MB
        return (
          <g key={index} data-block={index + 1}>
            <DiagramText x={from} y={FILE_ROW.y - 26} size={isNarrow ? 28 : 32}>
              {isNarrow ? '' : 'Block '}
              {index + 1}: {size_mb} MB
            </DiagramText>
            <DiagramBox box={boxOf(0, HDFS_BLOCK_MB)} radius={4} look="planned" />
            {original_mb > 0 && <DiagramBox box={boxOf(0, original_mb)} radius={4} look="data" />}
            {records.map((at) => (
              <DiagramBox
                key={at}
                box={boxOf(at, APPENDED_RECORD_MB)}
                radius={4}
                look="changed"
                label={isNarrow ? undefined : 'record'}
                fontSize={28}
              />
            ))}
            {padding_mb > 0 && (
              <>
                <DiagramBox box={boxOf(size_mb - padding_mb, padding_mb)} radius={4} look="group" />
                <DiagramText x={from + size} y={FILE_ROW.y + FILE_ROW.height + 26} anchor="end" size={28} tone="faint">
                  padding ↑
                </DiagramText>
              </>
            )}
          </g>
        )
      })}
      <DiagramText x={0} y={RACKS_Y - 36} size={34} tone="strong">
        The replicas on the datanodes
      </DiagramText>
      {racks.map(([rack, datanodes], r) => {
        const column = divideEvenly(0, width, racks.length, isNarrow ? 10 : 30, r)
        return (
          <g key={rack}>
            <DiagramBox
              box={{ x: column.from, y: RACKS_Y, width: column.size, height: height - RACKS_Y }}
              look="group"
            />
            <DiagramText x={column.center} y={height - 28} anchor="middle" tone="faint">
              Rack {r + 1}
            </DiagramText>
            {datanodes.map(({ name }, i) => {
              const row = divideEvenly(RACKS_Y + 14, height - 56, datanodes.length, 14, i)
              const box = { x: column.from + 12, y: row.from, width: column.size - 24, height: row.size }
              return <DatanodeReplicas key={name} name={name} file={file} box={box} isNarrow={isNarrow} />
            })}
          </g>
        )
      })}
    </>
  )
}

function DatanodeReplicas({
  name,
  file,
  box,
  isNarrow,
}: {
  name: string
  file: StoredFile
  box: PixelRect
  isNarrow: boolean
}) {
  const middle = box.y + box.height / 2
  const tilesX = box.x + (isNarrow ? 62 : 230)
  return (
    <>
      <DiagramBox box={box} />
      <DiagramText x={box.x + (isNarrow ? 8 : 18)} y={middle}>
        {isNarrow ? name : `Datanode ${name}`}
      </DiagramText>
      {file.blocks.map(({ replicas }, index) => {
        const { from, size } = divideEvenly(tilesX, box.x + box.width - 10, BLOCK_SLOTS, 8, index)
        const tile = { x: from, y: middle - 34, width: size, height: 68 }
        return (
          replicas.includes(name) && (
            <DiagramBox key={index} box={tile} radius={4} look="data" label={String(index + 1)} fontSize={38} />
          )
        )
      })}
    </>
  )
}
