import { createArray } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import type { MapReduceTaskKind } from '../../../protocols/mapreduce/state.ts'
import { fitSquaresInArea } from '../../../scene/graphics/evenDivision.ts'
import { createCrossMarkSvgPath, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import type { MachinesScene } from './machinesScene.ts'

const HEADING_HEIGHT = 22

/** Draws a rack of a large cluster, with one square for each slot. A task that reads over the network is round. */
export function RackSlots({ rack, kind }: { rack: MachinesScene['racks'][number]; kind: MapReduceTaskKind }) {
  const { name, machines, box } = rack
  const slots = machines.flatMap((machine) => {
    const tasks = machine.tasks.filter((task) => task.kind === kind)
    return createArray(Math.max(machine.slots, tasks.length), (i) => ({ machine, task: tasks[i] }))
  })
  const tasks = slots.flatMap(({ task }) => task ?? [])
  const local = tasks.filter((task) => !isRemoteRead(task)).length
  const counts =
    kind === 'map' ? `■ ${local} local, ● ${tasks.length - local} remote` : `■ ${formatCount(tasks.length, 'reducer')}`
  const inner = padRect(box, box.height > 80 ? -10 : -3)
  const heading = inner.height > 2 * HEADING_HEIGHT ? HEADING_HEIGHT : 0
  const { side, boxAt } = fitSquaresInArea(
    slots.length,
    { ...inner, y: inner.y + heading, height: inner.height - heading },
    2,
    44,
  )
  const size = `${formatCount(machines.length, 'worker')} with ${formatCount(slots.length, 'slot')}`
  return (
    <g data-rack={name}>
      <rect {...box} rx={10} {...paintShape('background', 1.5)} />
      {heading > 0 && (
        <BoxText
          box={{ ...inner, height: 16 }}
          anchor="start"
          hasBoldPrefix
          text={[`${name}: ${size}. ${counts}`, `${name}: ${counts}`, name]}
        />
      )}
      {slots.map(({ machine, task }, i) => {
        const isRemote = task !== undefined && isRemoteRead(task)
        return (
          <g key={i} data-node={machine.name}>
            <rect
              {...boxAt(i)}
              rx={isRemote ? side / 2 : 2}
              {...paintShape(machine.status === 'up' ? 'faint' : 'failed')}
              {...(task && { fill: TONES[isRemote ? 'key' : 'plain'].line })}
            />
            {machine.status !== 'up' && (
              <path {...paintLine('failed', 2)} d={createCrossMarkSvgPath(rectCenter(boxAt(i)), side / 4)} />
            )}
          </g>
        )
      })}
    </g>
  )
}
