import type { Frame } from '../../../engine/record/frame.ts'
import { MAPREDUCE_MASTER, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { DiagramBox } from '../../../ui/diagram/DiagramBox.tsx'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { DIAGRAM_WIDTH, ScaledDiagram } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import type { WorkerMachine } from './workerMachines.ts'
import { listWorkerMachines } from './workerMachines.ts'

// `busY` is the y coordinate of a horizontal line, from which a machine's arrows lead down to the workers.
const NAMENODE_MACHINE = {
  node: NAMENODE,
  x: 400,
  busY: 152,
  title: 'Namenode',
  daemon: 'namenode daemon',
  tone: 'category2',
} as const
const JOB_MACHINE = {
  node: MAPREDUCE_MASTER,
  x: 976,
  busY: 178,
  title: 'Job submission node',
  daemon: 'jobtracker',
  tone: 'category1',
} as const
const COORDINATOR_SIZE = { width: 400, height: 126 } as const
const TOP = 206
const TASKTRACKER = { y: TOP + 20, height: 108 } as const
const DATANODE = { y: TOP + 138, height: 58 } as const

interface HadoopClusterDiagramProps {
  readonly frame: Frame<MapReduceState>
  readonly hdfs: HdfsViewModel
  readonly area: PixelRect
}

/** Draws the daemons of a Hadoop cluster on their machines, with the tasks that run and the blocks that are stored. */
export function HadoopClusterDiagram({ frame, hdfs, area }: HadoopClusterDiagramProps) {
  const machines = listWorkerMachines(frame, hdfs.blockBytes)
  return (
    <ScaledDiagram area={area} name="cluster">
      {(height) => {
        const workerArea = { x: 24, y: TOP, width: DIAGRAM_WIDTH - 24, height: height - TOP }
        const boxAt = (i: number) => columnOfRect(workerArea, machines.length, 26, i)
        return (
          <>
            {[NAMENODE_MACHINE, JOB_MACHINE].map(({ node, x, title, daemon }) => (
              <g key={node} data-node={node}>
                <DiagramBox
                  box={{ x, y: 0, ...COORDINATOR_SIZE }}
                  look={frame.status(node) === 'crashed' ? 'failed' : 'group'}
                />
                <FigureText x={x + COORDINATOR_SIZE.width / 2} y={28} anchor="middle" size={30} text={title} />
                <DiagramBox
                  box={{ x: x + 14, y: 54, width: COORDINATOR_SIZE.width - 28, height: 58 }}
                  look="strong"
                  radius={10}
                  label={daemon}
                />
              </g>
            ))}
            {machines.map((machine, i) => (
              <MachineBox key={machine.name} machine={machine} box={boxAt(i)} />
            ))}
            {machines.flatMap(({ name }, i) =>
              routeCoordinatorArrows(boxAt(i)).map((arrow) => (
                <FigureArrow key={name + arrow.tone} {...arrow} width={4} />
              )),
            )}
          </>
        )
      }}
    </ScaledDiagram>
  )
}

/** The arrows from the jobtracker to a machine's tasktracker, and from the namenode to its datanode. */
function routeCoordinatorArrows(box: PixelRect) {
  const route = ({ x, busY, tone }: typeof NAMENODE_MACHINE | typeof JOB_MACHINE, first: Point, ...rest: Point[]) => {
    const center = x + COORDINATOR_SIZE.width / 2
    const corners = [{ x: center, y: 112 }, { x: center, y: busY }, { x: first.x, y: busY }, first, ...rest]
    return { tone, path: { corners } }
  }
  const y = DATANODE.y + DATANODE.height / 2
  return [
    route(NAMENODE_MACHINE, { x: box.x - 13, y }, { x: box.x + 12, y }),
    route(JOB_MACHINE, { x: rectCenter(box).x, y: TASKTRACKER.y }),
  ]
}

function MachineBox({
  machine: { name, isUp, tasks, inputBlocks, blocks },
  box,
}: {
  machine: WorkerMachine
  box: PixelRect
}) {
  const inner = { x: box.x + 12, width: box.width - 24 }
  const center = box.x + box.width / 2
  const diskY = DATANODE.y + DATANODE.height + 10
  const disk = { ...inner, y: diskY, height: box.y + box.height - 56 - diskY }
  return (
    <g data-machine={name} data-node={name}>
      <DiagramBox box={box} look={isUp ? 'group' : 'failed'} />
      <DiagramBox box={{ ...inner, ...TASKTRACKER }} look="strong" radius={10} />
      <FigureText
        x={center}
        y={TASKTRACKER.y + (tasks.length > 0 ? 28 : TASKTRACKER.height / 2)}
        anchor="middle"
        tone="strong"
        size={30}
        text="tasktracker"
      />
      {tasks.length > 0 && (
        <DiagramBox
          box={{ x: inner.x + 14, y: TASKTRACKER.y + 54, width: inner.width - 28, height: 44 }}
          look="changed"
          radius={22}
          label={tasks.length === 1 ? tasks[0] : `${tasks.length} tasks`}
          fontSize={28}
        />
      )}
      <DiagramBox box={{ ...inner, ...DATANODE }} look="strong" radius={10} label="datanode" />
      <DiagramBox box={disk} radius={10} />
      <FigureText x={center} y={diskY + 26} anchor="middle" size={27} text="Linux file system" />
      <DiagramBlockTiles
        box={{ x: disk.x + 12, y: diskY + 54, width: disk.width - 24, height: disk.height - 64 }}
        blocks={blocks}
        highlighted={inputBlocks}
      />
      <FigureText
        x={center}
        y={box.y + box.height - 28}
        anchor="middle"
        size={30}
        text={`Worker ${truncateLabel(name, 8)}`}
      />
    </g>
  )
}

const TILE_GAP = 10
const TILE = { minWidth: 96, maxHeight: 52, minHeight: 40 } as const

interface BlockTilesProps {
  readonly box: PixelRect
  readonly blocks: readonly string[]
  readonly highlighted?: readonly (string | undefined)[]
}

/** Fills a box with one labeled tile for each block. If some blocks do not fit, the last tile counts them. */
function DiagramBlockTiles({ box, blocks, highlighted = [] }: BlockTilesProps) {
  const columns = Math.max(1, Math.floor((box.width + TILE_GAP) / (TILE.minWidth + TILE_GAP)))
  const rows = Math.max(1, Math.floor((box.height + TILE_GAP) / (TILE.minHeight + TILE_GAP)))
  const capacity = columns * rows
  const labels =
    blocks.length <= capacity ? blocks : [...blocks.slice(0, capacity - 1), `+${blocks.length - capacity + 1}`]
  const height = Math.min(TILE.maxHeight, (box.height + TILE_GAP) / Math.ceil(labels.length / columns) - TILE_GAP)
  return labels.map((label, i) => {
    const tile = {
      ...columnOfRect(box, columns, TILE_GAP, i % columns),
      y: box.y + Math.floor(i / columns) * (height + TILE_GAP),
      height,
    }
    const look = highlighted.includes(label) ? 'changed' : 'data'
    return <DiagramBox key={label} box={tile} radius={4} look={look} label={label} fontSize={28} />
  })
}
