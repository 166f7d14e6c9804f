import { findByName } from '../../../engine/text/collections.ts'
import { COMBINED_SYSTEMS_LAYERS, type CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { type CombinedSystemsLayout, machineCellRect } from '../layout/stackLayout.ts'
import { nodeOfLayerOnMachine } from '../model/layerNodes.ts'
import type { StackScene } from '../scene.ts'
import { ChordNodeCell, ChordSuccessorArrows } from './ChordRow.tsx'
import { HdfsBlocksCell, layOutTiles, MapReduceTasksCell, MesosResourcesCell, WordCountsCell } from './LayerCells.tsx'
import { STACK_LOOKS } from './TaskOrBlockTile.tsx'

const OVERHANG = 8

/** Highlights the row of the layer in which the current step happens. */
function ActiveLayerBand({ layer, plan }: { layer: CombinedSystemsLayer; plan: CombinedSystemsLayout }) {
  const { head, y, height, street } = plan.rows[layer]
  // Messages travel at y = `street`, halfway between the bottom of the cells (`y + height`) and the bottom of the row.
  // Solving for the bottom of the row gives this formula.
  const bottom = 2 * street - (y + height)
  return (
    <rect
      {...paintLine('changed', 1.5)}
      fill="var(--chg)"
      fillOpacity={0.16}
      pointerEvents="none"
      x={-OVERHANG}
      y={head - 2}
      width={plan.width + 2 * OVERHANG}
      height={bottom - head + 2}
      rx={8}
      data-active-layer={layer}
    />
  )
}

const MACHINE_LOOKS = {
  up: { shape: paintShape('background', 1.2), text: {} },
  active: STACK_LOOKS.active,
  dead: STACK_LOOKS.lost,
}

const CELLS = {
  mapreduce: MapReduceTasksCell,
  mesos: MesosResourcesCell,
  hdfs: HdfsBlocksCell,
  chord: ChordNodeCell,
  quorum: WordCountsCell,
} as const

/** Draws each machine as a column, with one cell for each layer. */
export function StackMachineColumns(props: StackScene) {
  const { picture, plan, chosen } = props
  const { machines, active } = picture
  return (
    <>
      {machines.map(({ name, isUp }) => {
        const box = plan.columns.get(name) as PixelRect
        const is = !isUp ? 'dead' : name === active.machine ? 'active' : 'up'
        const { shape, text } = MACHINE_LOOKS[is]
        return (
          <g
            key={name}
            cursor="pointer"
            data-node={nodeOfLayerOnMachine('mapreduce', name)}
            data-machine={name}
            data-is={is}
          >
            <rect {...shape} {...box} rx={9} />
            <FigureText
              {...text}
              x={rectCenter(box).x}
              y={plan.rows.mapreduce.head / 2}
              anchor="middle"
              size={15}
              weight={650}
              text={name}
            />
          </g>
        )
      })}
      {plan.masterPlacement === 'above' &&
        COMBINED_SYSTEMS_LAYERS.map((layer) => (
          <rect key={layer} fill="var(--paper)" x={-2} y={plan.rows[layer].head} width={plan.width + 4} height={22} />
        ))}
      {active.layer && <ActiveLayerBand layer={active.layer} plan={plan} />}
      <BlockReadArrow {...props} />
      {machines.flatMap((machine) =>
        COMBINED_SYSTEMS_LAYERS.map((layer) => {
          const Cell = CELLS[layer]
          const cell = machineCellRect(plan, layer, machine.name)
          const node = nodeOfLayerOnMachine(layer, machine.name)
          return (
            <g
              key={`${layer} ${machine.name}`}
              cursor="pointer"
              data-node={node}
              data-cell={`${layer} ${machine.name}`}
            >
              <rect
                {...(node === chosen && paintLine('strong', 1.5))}
                fill="transparent"
                {...padRect(cell, 3)}
                rx={6}
              />
              <Cell {...props} machine={machine} cell={cell} />
            </g>
          )
        }),
      )}
      <ChordSuccessorArrows {...props} />
    </>
  )
}

/** Draws an arrow from a block, through the machine's Mesos resources, to the map task that reads the block. */
function BlockReadArrow(props: StackScene) {
  const { plan } = props
  const { currentTask, machines } = props.picture
  const machine = findByName(machines, currentTask?.machine)
  if (!machine?.isUp || currentTask?.block === undefined || plan.masterPlacement !== 'beside') return null
  const inRow = (layer: CombinedSystemsLayer) => ({
    ...props,
    machine,
    cell: machineCellRect(plan, layer, machine.name),
  })
  const block = layOutTiles(inRow('hdfs'), 'block')[machine.blocks.indexOf(currentTask.block)]
  const task = layOutTiles(inRow('mapreduce'), 'task')[
    machine.tasks.findLastIndex((task) => task.task === currentTask.task)
  ]
  if (block === undefined || task === undefined) return null
  const { cell } = inRow('mesos')
  const [from, through, to] = [block, cell, task].map((rect) => rectCenter(rect).x)
  const [low, high] = [plan.rows.mesos.street, plan.rows.mapreduce.street + 4]
  return (
    <FigureArrow
      tone="key"
      width={3.5}
      data-reading={currentTask.block}
      path={`M${from} ${block.y}L${from} ${plan.rows.hdfs.y}C${from} ${low} ${through} ${low} ${through} ${cell.y + cell.height}L${through} ${cell.y}C${through} ${high} ${to} ${high + 4} ${to} ${high - 8}L${to} ${task.y + task.height + 1}`}
    />
  )
}
