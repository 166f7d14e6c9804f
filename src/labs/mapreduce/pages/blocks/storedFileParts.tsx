// The parts that the page "HDFS: a file in 64 MB blocks" shares with the HDFS exercise.
import { groups } from 'd3-array'
import type { ReactNode } from 'react'
import type { DatanodeInRack } from '../../../../page-models/hdfs/write-exercise/fileWrite.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { DiagramBox, DiagramText, divideEvenly } from '../../diagrams/diagramParts.tsx'

/** A file's row and each datanode always have space for this many blocks, so that nothing moves when a block is added. */
export const STORED_BLOCK_SLOTS = 4

/** Draws a block's capacity, and its data to scale. */
export function PartlyFilledBlock({ box, filledFraction }: { box: PixelRect; filledFraction: number }) {
  return (
    <>
      <DiagramBox box={box} radius={4} look="planned" />
      {filledFraction > 0 && <DiagramBox box={{ ...box, width: box.width * filledFraction }} radius={4} look="data" />}
    </>
  )
}

interface DatanodeRacksProps {
  readonly datanodes: readonly DatanodeInRack[]
  readonly area: PixelRect
  /** The number of racks side by side. */
  readonly columns: number
  readonly isNarrow: boolean
  /** Draws the contents of a datanode into the space beside its name. */
  renderDisk(datanode: string, space: PixelRect): ReactNode
}

export function DatanodeRacks({ datanodes, area, columns, isNarrow, renderDisk }: DatanodeRacksProps) {
  const racks = groups(datanodes, ({ rack }) => rack)
  const gap = isNarrow ? 10 : 30
  const nameWidth = !isNarrow ? 230 : datanodes.length < 10 ? 62 : 80
  return racks.map(([rack, members], r) => {
    const column = divideEvenly(area.x, area.x + area.width, columns, gap, r % columns)
    const row = divideEvenly(
      area.y,
      area.y + area.height,
      Math.ceil(racks.length / columns),
      gap,
      Math.floor(r / columns),
    )
    const bottom = row.from + row.size
    return (
      <g key={rack}>
        <DiagramBox box={{ x: column.from, y: row.from, width: column.size, height: row.size }} look="group" />
        <DiagramText x={column.center} y={bottom - 28} anchor="middle" tone="faint">
          Rack {r + 1}
        </DiagramText>
        {members.map(({ name }, i) => {
          const { from, size, center } = divideEvenly(row.from + 14, bottom - 56, members.length, 14, i)
          const box = { x: column.from + 12, y: from, width: column.size - 24, height: size }
          return (
            <g key={name}>
              <DiagramBox box={box} />
              <DiagramText x={box.x + (isNarrow ? 8 : 18)} y={center}>
                {isNarrow ? name : `Datanode ${name}`}
              </DiagramText>
              {renderDisk(name, { ...box, x: box.x + nameWidth, width: box.width - nameWidth - 10 })}
            </g>
          )
        })}
      </g>
    )
  })
}

interface ReplicaTilesProps {
  readonly datanode: string
  readonly blocks: readonly { readonly replicas: readonly string[] }[]
  readonly space: PixelRect
}

/** Draws a numbered tile for each block that a datanode stores. */
export function StoredReplicaTiles({ datanode, blocks, space }: ReplicaTilesProps) {
  const height = Math.min(68, space.height - 14)
  return blocks.map(({ replicas }, index) => {
    const { from, size } = divideEvenly(space.x, space.x + space.width, STORED_BLOCK_SLOTS, 8, index)
    const tile = { x: from, y: space.y + (space.height - height) / 2, width: size, height }
    return (
      replicas.includes(datanode) && (
        <DiagramBox
          key={index}
          box={tile}
          radius={4}
          look="data"
          label={String(index + 1)}
          fontSize={Math.min(38, height - 14)}
        />
      )
    )
  })
}
