import {
  APPENDED_RECORD_MB,
  HDFS_BLOCK_MB,
  type SimulatedHdfsFile,
} from '../../../../page-models/mapreduce/blocks/storedFile.ts'
import { nthEqualPartOfRange } from '../../../../scene/graphics/evenDivision.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { DiagramBox } from '../../../../ui/diagram/DiagramBox.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { DatanodeRacks, MAX_DRAWN_BLOCKS_PER_FILE, PartlyFilledBlock, StoredReplicaTiles } from './storedFileParts.tsx'

const FILE_ROW = { y: 96, height: 100 } as const
const RACKS_Y = 330

interface StoredFileFigureProps {
  readonly file: SimulatedHdfsFile
  /** The size of the file before any record was appended. */
  readonly written_mb: number
  readonly size: ElementSize
}

/** Draws a file's blocks to scale, above the datanodes that store their replicas. */
export function StoredFileFigure({ file, written_mb, size: { width, height } }: StoredFileFigureProps) {
  const isNarrow = width < 1000
  return (
    <>
      <FigureText x={0} y={20} size={34} tone="strong" text="The file" />
      {file.blocks.map(({ size_mb }, index) => {
        const { from, size } = nthEqualPartOfRange(0, width, MAX_DRAWN_BLOCKS_PER_FILE, 16, index)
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
            <FigureText
              x={from}
              y={FILE_ROW.y - 26}
              size={isNarrow ? 30 : 32}
              text={`${isNarrow ? '' : 'Block '}${index + 1}: ${size_mb} MB`}
            />
            <PartlyFilledBlock box={boxOf(0, HDFS_BLOCK_MB)} filledFraction={original_mb / HDFS_BLOCK_MB} />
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
                <FigureText
                  x={from + size}
                  y={FILE_ROW.y + FILE_ROW.height + 26}
                  anchor="end"
                  tone="muted"
                  weight={500}
                  size={30}
                  text="padding ↑"
                />
              </>
            )}
          </g>
        )
      })}
      <FigureText x={0} y={RACKS_Y - 36} size={34} tone="strong" text="The replicas on the datanodes" />
      <DatanodeRacks
        datanodes={file.datanodes}
        area={{ x: 0, y: RACKS_Y, width, height: height - RACKS_Y }}
        isNarrow={isNarrow}
        renderDisk={(datanode, space) => <StoredReplicaTiles datanode={datanode} blocks={file.blocks} space={space} />}
      />
    </>
  )
}
