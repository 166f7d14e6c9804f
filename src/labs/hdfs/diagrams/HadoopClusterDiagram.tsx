import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { DiagramArrow, DiagramBox, DiagramText, divideEvenly } from '../../mapreduce/diagrams/diagramParts.tsx'
import { DIAGRAM_WIDTH, ScaledDiagram } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import { DiagramBlockTiles } from './BlockTiles.tsx'
import type { WorkerMachine } from './workerMachines.ts'

/** The two coordinating machines. Each has a horizontal line at `busY`, from which arrows lead to the workers. */
const NAMENODE_MACHINE = { x: 400, busY: 152, title: 'Namenode', daemon: 'namenode daemon', tone: 2 } as const
const JOB_MACHINE = { x: 976, busY: 178, title: 'Job submission node', daemon: 'jobtracker', tone: 1 } as const
const COORDINATOR_SIZE = { width: 400, height: 126 } as const
const TOP = 206
const TASKTRACKER = { y: TOP + 20, height: 108 } as const
const DATANODE = { y: TOP + 138, height: 58 } as const

/** Draws the daemons of a Hadoop cluster on their machines, with the tasks that run and the blocks that are stored. */
export function HadoopClusterDiagram({ machines, area }: { machines: readonly WorkerMachine[]; area: PixelRect }) {
  return (
    <ScaledDiagram area={area} name="cluster">
      {(height) => {
        const boxes = machines.map((_, i): PixelRect => {
          const { from, size } = divideEvenly(24, DIAGRAM_WIDTH, machines.length, 26, i)
          return { x: from, y: TOP, width: size, height: height - TOP }
        })
        return (
          <>
            {[NAMENODE_MACHINE, JOB_MACHINE].map(({ x, title, daemon }) => (
              <g key={title}>
                <DiagramBox box={{ x, y: 0, ...COORDINATOR_SIZE }} look="group" />
                <DiagramText x={x + COORDINATOR_SIZE.width / 2} y={28} anchor="middle">
                  {title}
                </DiagramText>
                <DiagramBox
                  box={{ x: x + 14, y: 54, width: COORDINATOR_SIZE.width - 28, height: 58 }}
                  look="strong"
                  radius={10}
                  label={daemon}
                />
              </g>
            ))}
            {machines.map((machine, i) => (
              <MachineBox key={machine.name} machine={machine} box={boxes[i] as PixelRect} />
            ))}
            {boxes.map((box) => (
              <CoordinatorArrows key={box.x} box={box} />
            ))}
          </>
        )
      }}
    </ScaledDiagram>
  )
}

/** The arrows from the jobtracker to a machine's tasktracker, and from the namenode to its datanode. */
function CoordinatorArrows({ box }: { box: PixelRect }) {
  const startOf = ({ x, busY }: { x: number; busY: number }) => {
    const center = x + COORDINATOR_SIZE.width / 2
    return [
      { x: center, y: 112 },
      { x: center, y: busY },
    ] as const
  }
  const [side, middle, datanodeY] = [box.x - 13, box.x + box.width / 2, DATANODE.y + DATANODE.height / 2]
  return (
    <>
      <DiagramArrow
        points={[
          ...startOf(NAMENODE_MACHINE),
          { x: side, y: NAMENODE_MACHINE.busY },
          { x: side, y: datanodeY },
          { x: box.x + 12, y: datanodeY },
        ]}
        tone={NAMENODE_MACHINE.tone}
        width={4}
      />
      <DiagramArrow
        points={[...startOf(JOB_MACHINE), { x: middle, y: JOB_MACHINE.busY }, { x: middle, y: TASKTRACKER.y }]}
        tone={JOB_MACHINE.tone}
        width={4}
      />
    </>
  )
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
    <g data-machine={name}>
      <DiagramBox box={box} look={isUp ? 'group' : 'failed'} />
      <DiagramBox box={{ ...inner, ...TASKTRACKER }} look="strong" radius={10} />
      <DiagramText
        x={center}
        y={TASKTRACKER.y + (tasks.length > 0 ? 28 : TASKTRACKER.height / 2)}
        anchor="middle"
        tone="strong"
      >
        tasktracker
      </DiagramText>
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
      <DiagramText x={center} y={diskY + 26} anchor="middle" size={27}>
        Linux file system
      </DiagramText>
      <DiagramBlockTiles
        box={{ x: disk.x + 12, y: diskY + 54, width: disk.width - 24, height: disk.height - 64 }}
        blocks={blocks}
        highlighted={inputBlocks}
      />
      <DiagramText x={center} y={box.y + box.height - 28} anchor="middle">
        Worker {truncateLabel(name, 8)}
      </DiagramText>
    </g>
  )
}
