import { useMemo } from 'react'
import type { World } from '../../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import { formatMachineLabel } from '../../../../page-models/chord/machineLabel.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import { mapVirtualNodesToMachines } from '../../../../protocols/chord/virtualNodes.ts'
import { getCategoryStyleForIndex, getSvgFillForCategory } from '../../../../scene/graphics/categoryStyle.ts'
import { formatSvgPoint } from '../../../../scene/graphics/geometry.ts'
import { keyRangeBandSvgPath } from '../../../dht/ring/ringGeometry.ts'
import { TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import type { RingViewport } from '../../layout/ringViewport.ts'
import { layOutMachineLabels } from '../../layout/virtualNodeMachines.ts'
import type { ChordScenario } from '../../typedRun.ts'
import styles from './MachineKeyRangeArcs.module.css'

/** On a ring with more nodes than this, the machine letters are not drawn. */
const MAX_LETTERED_NODES = 64

interface MachineKeyRangeArcsProps {
  world: World<ChordState>
  scene: RingViewport
  scenario: ChordScenario
}

/** Fills each virtual node's key range with the color and pattern of its machine, and adds the machine's letter. */
export function MachineKeyRangeArcs({ world, scene: { layout, snapshot }, scenario }: MachineKeyRangeArcsProps) {
  const machines = useMemo(() => mapVirtualNodesToMachines(scenario), [scenario])
  if (machines.size === 0) return null
  const { ids } = snapshot
  const { centre, zoom } = layout
  const letters = ids.length <= MAX_LETTERED_NODES ? layOutMachineLabels(ids, machines, layout) : []
  return (
    <g pointerEvents="none">
      <g transform={`translate(${centre.x} ${centre.y})`}>
        {ids.map((id) => {
          const machine = machines.get(id)
          const predecessor = world.state(id)?.predecessor ?? null
          if (machine === undefined || predecessor === null || !isNodeUp(world, id)) return null

          return (
            <path
              key={id}
              className={styles.machineArc}
              fill={getSvgFillForCategory(getCategoryStyleForIndex(machine))}
              d={keyRangeBandSvgPath(layout, predecessor, id)}
              data-machine-arc={`${formatMachineLabel(machine)} ${id}`}
            />
          )
        })}
      </g>
      {letters.map(({ id, leaderLine: [from, to] }) => (
        <path key={id} className={styles.lead} d={`M${formatSvgPoint(from)}L${formatSvgPoint(to)}`} />
      ))}
      {letters.map(({ id, machine, at }) => (
        <TextAtPoint
          key={id}
          className={styles.letter}
          fill={`var(--cat-${getCategoryStyleForIndex(machine)}-ink)`}
          at={at}
          fontSize={15 * zoom}
        >
          {formatMachineLabel(machine)}
        </TextAtPoint>
      ))}
    </g>
  )
}
