import { useMemo } from 'react'
import type { World } from '../../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import type { ChordState } from '../../../../protocols/chord/messages.ts'
import { mapVirtualNodesToMachines } from '../../../../protocols/chord/virtualNodes.ts'
import { formatMachineLabel } from '../../../../protocols/dht/machineLabel.ts'
import { getCategoryStyleForIndex, getSvgFillForCategory } from '../../../../scene/graphics/categoryStyle.ts'
import { formatSvgPoint } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { keyRangeBandSvgPath } from '../../../dht/ring/ringSizes.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import { layOutMachineLabels } from '../../layout/virtualNodeMachines.ts'

/** On a ring with more nodes than this, the machine letters are not drawn. */
const MAX_LETTERED_NODES = 64

interface MachineKeyRangeArcsProps {
  world: World<ChordState>
  viewport: RingViewport
  scenario: ChordScenario
}

/** Fills each virtual node's key range with the color and pattern of its machine, and adds the machine's letter. */
export function MachineKeyRangeArcs({ world, viewport: { layout, snapshot }, scenario }: MachineKeyRangeArcsProps) {
  const machines = useMemo(() => mapVirtualNodesToMachines(scenario), [scenario])
  if (machines.size === 0) return null
  const { ids } = snapshot
  const { centre } = layout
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
              {...paintLine('inverse')}
              fill={getSvgFillForCategory(getCategoryStyleForIndex(machine))}
              d={keyRangeBandSvgPath(layout, predecessor, id)}
              data-machine-arc={`${formatMachineLabel(machine)} ${id}`}
            />
          )
        })}
      </g>
      {letters.map(({ id, leaderLine: [from, to] }) => (
        <path key={id} {...paintLine('faint', 1.2)} d={`M${formatSvgPoint(from)}L${formatSvgPoint(to)}`} />
      ))}
      {letters.map(({ id, machine, at }) => (
        <FigureText
          key={id}
          {...at}
          text={formatMachineLabel(machine)}
          fill={`var(--cat-${getCategoryStyleForIndex(machine)}-ink)`}
          size={15}
          weight={650}
          anchor="middle"
        />
      ))}
    </g>
  )
}
