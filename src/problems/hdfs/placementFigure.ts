import { distinctItems } from '../../engine/text/collections.ts'
import type { DatanodeInRack } from '../../page-models/hdfs/write-exercise/fileWrite.ts'
import type { FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'

const WIDTH = 480
const FILE_BAR = { x: 4, y: 34, width: 472, height: 40 } as const
const RACK = { y: 128, width: 148, pitch: 162, height: 214 } as const
const DATANODE = { margin: 8, height: 50, pitch: 58 } as const

interface PlacementFigureData {
  readonly file_mb: number
  readonly block_mb: number
  readonly datanodes: readonly DatanodeInRack[]
  readonly writer: string
  /** The blocks and replicas to draw. Absent until the student has submitted an answer. */
  readonly solution?: {
    readonly blockSizes_mb: readonly number[]
    readonly replicas: readonly string[]
    /** The datanodes of the student's choice, if it is wrong. */
    readonly wrongChoice: readonly string[]
  }
}

function drawFile({ file_mb, block_mb, solution }: PlacementFigureData): FigureShape[] {
  const title = drawFigureText(FILE_BAR.x, 16, `File of ${file_mb} MB, in blocks of ${block_mb} MB`, {
    anchor: 'start',
    isBold: true,
  })
  if (solution === undefined) {
    return [
      title,
      { kind: 'box', ...FILE_BAR, stroke: 'key', fill: 'paper' },
      drawFigureText(WIDTH / 2, 54, `${file_mb} MB`),
    ]
  }
  const slot = FILE_BAR.width / solution.blockSizes_mb.length
  const blocks = solution.blockSizes_mb.flatMap((size_mb, i): FigureShape[] => {
    const box = { ...FILE_BAR, x: FILE_BAR.x + i * slot, width: slot - 4 }
    return [
      { kind: 'box', ...box, stroke: 'muted', isDashed: true },
      { kind: 'box', ...box, width: (box.width * size_mb) / block_mb, stroke: 'key', fill: 'key' },
      drawFigureText(box.x + box.width / 2, 90, `${size_mb} MB`, { size: 15 }),
    ]
  })
  return [title, ...blocks]
}

function drawDatanode(name: string, x: number, y: number, { writer, solution }: PlacementFigureData): FigureShape[] {
  const width = RACK.width - 2 * DATANODE.margin
  const hasReplica = solution?.replicas.includes(name) === true
  const isWrong = !hasReplica && solution?.wrongChoice.includes(name) === true
  const tone = hasReplica ? 'key' : isWrong ? 'wrong' : 'muted'
  const note = hasReplica ? 'first block' : isWrong ? 'your choice' : undefined
  const center = x + width / 2
  return [
    {
      kind: 'box',
      x,
      y,
      width,
      height: DATANODE.height,
      fill: 'paper',
      stroke: tone,
      strokeWidth: note ? 2.5 : 1,
      isDashed: isWrong,
    },
    drawFigureText(center, y + (note ? 16 : 25), name === writer ? `${name} (writer)` : name, { isBold: true }),
    ...(note ? [drawFigureText(center, y + 36, note, { size: 15, tone })] : []),
  ]
}

/** Draws the file above the racks. The blocks and their replicas appear only with the solution. */
export function drawHdfsPlacementFigure(data: PlacementFigureData, description: string): ProblemFigure {
  const racks = distinctItems(data.datanodes.map(({ rack }) => rack)).flatMap((rack, column): FigureShape[] => {
    const x = FILE_BAR.x + column * RACK.pitch
    return [
      { kind: 'box', x, y: RACK.y, width: RACK.width, height: RACK.height, stroke: 'track', strokeWidth: 2 },
      drawFigureText(x + RACK.width / 2, RACK.y + 19, `Rack ${rack}`, { tone: 'muted' }),
      ...data.datanodes
        .filter((datanode) => datanode.rack === rack)
        .flatMap(({ name }, row) => drawDatanode(name, x + DATANODE.margin, RACK.y + 38 + row * DATANODE.pitch, data)),
    ]
  })
  return { width: WIDTH, height: RACK.y + RACK.height + 4, description, shapes: [...drawFile(data), ...racks] }
}
