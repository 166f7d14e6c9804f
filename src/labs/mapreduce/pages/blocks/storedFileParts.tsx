import { groups } from 'd3-array'
import type { ReactNode } from 'react'
import type { DatanodeInRack } from '../../../../problems/hdfs/fileWrite.ts'
import { columnOfRect, rowOfRect } from '../../../../scene/graphics/evenDivision.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { rectCenter, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { DiagramBox } from '../../../../ui/diagram/DiagramBox.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'

/**
 * The drawing of the file and of each datanode reserves space for this many blocks, so that nothing moves when a block
 * is added.
 */
export const MAX_DRAWN_BLOCKS_PER_FILE = 4

/** Draws a block's capacity, and its data to scale. */
export function PartlyFilledBlock({ box, filledFraction }: { box: PixelRect; filledFraction: number }) {
  return (
    <>
      <DiagramBox box={box} radius={4} look="planned" />
      {filledFraction > 0 && <DiagramBox box={{ ...box, width: box.width * filledFraction }} radius={4} look="data" />}
    </>
  )
}

const MAX_RACKS_PER_ROW = 3

interface DatanodeRacksProps {
  readonly datanodes: readonly DatanodeInRack[]
  readonly area: PixelRect
  readonly isNarrow: boolean
  /** Draws the contents of a datanode into the space beside its name. */
  renderDisk(datanode: string, space: PixelRect): ReactNode
}

export function DatanodeRacks({ datanodes, area, isNarrow, renderDisk }: DatanodeRacksProps) {
  const racks = groups(datanodes, ({ rack }) => rack)
  const columns = Math.min(MAX_RACKS_PER_ROW, racks.length)
  const gap = isNarrow ? 10 : 30
  const nameWidth = !isNarrow ? 230 : datanodes.length < 10 ? 62 : 80
  return racks.map(([rack, members], r) => {
    const row = rowOfRect(area, Math.ceil(racks.length / columns), gap, Math.floor(r / columns))
    const frame = columnOfRect(row, columns, gap, r % columns)
    const inside = { x: frame.x + 12, y: frame.y + 14, width: frame.width - 24, height: frame.height - 70 }
    return (
      <g key={rack}>
        <DiagramBox box={frame} look="group" />
        <FigureText
          x={rectCenter(frame).x}
          y={frame.y + frame.height - 28}
          anchor="middle"
          tone="muted"
          weight={500}
          size={30}
          text={`Rack ${r + 1}`}
        />
        {members.map(({ name }, i) => {
          const box = rowOfRect(inside, members.length, 14, i)
          return (
            <g key={name}>
              <DiagramBox box={box} />
              <FigureText
                x={box.x + (isNarrow ? 8 : 18)}
                y={rectCenter(box).y}
                size={30}
                text={isNarrow ? name : `Datanode ${name}`}
              />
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
  const row = rectCenteredAt(rectCenter(space), space.width, height)
  return blocks.map(
    ({ replicas }, index) =>
      replicas.includes(datanode) && (
        <DiagramBox
          key={index}
          box={columnOfRect(row, MAX_DRAWN_BLOCKS_PER_FILE, 8, index)}
          radius={4}
          look="data"
          label={String(index + 1)}
          fontSize={Math.min(38, height - 14)}
        />
      ),
  )
}
