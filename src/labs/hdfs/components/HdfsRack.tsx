import { capitalize } from '../../../engine/text/plural.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { leftOfAddButton } from '../layout/addButtons.ts'
import type { HdfsLayout } from '../layout/hdfsLayout.ts'
import { formatRackName } from '../model/placementReasons.ts'
import { idOfRack } from '../model/rackId.ts'
import type { HdfsRacksScene } from '../scene.ts'
import styles from './figure.module.css'

/** Draws a rack behind its datanodes. */
export function HdfsRack({ rack, drawing }: { rack: HdfsLayout['racks'][number]; drawing: HdfsRacksScene }) {
  const { name, label, ...box } = rack
  const id = drawing.canSelectParts ? idOfRack(name) : undefined
  const isSelected = id !== undefined && id === drawing.chosen
  return (
    <g data-rack={name} data-node={id} className={id && styles.rack}>
      <rect {...box} {...(isSelected && paintLine('strong', 2))} fill="var(--page)" rx={Math.min(14, box.width / 12)} />
      <BoxText
        box={leftOfAddButton(label, drawing.addDatanodeButtons?.get(name))}
        text={[capitalize(formatRackName(name)), name]}
        weight={600}
      />
    </g>
  )
}
