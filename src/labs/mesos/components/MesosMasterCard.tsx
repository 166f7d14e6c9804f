import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintShape } from '../../../scene/graphics/tones.ts'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { layOutMasterRowFrame } from '../layout/masterRowContent.ts'
import type { MasterRow } from '../layout/masterRows.ts'
import type { MesosScene } from '../scene.ts'
import { formatMesosMasterTitle } from '../text.ts'
import { getCardPropsOfNode, NO_FRAME } from './figureParts.tsx'
import { MasterRowCard } from './MasterRowCard.tsx'
import styles from './MesosFigure.module.css'

export interface MesosFigureProps {
  scene: MesosScene
}

/** Draws the master with its record of each agent's free resources. */
export function MesosMasterCard({ scene }: MesosFigureProps) {
  const { layout, master, rows, receivers, scheduling } = scene
  const box = layout.master
  const dividers = rows.filter((row, i) => i > 0 && !row.isCovered && !rows[i - 1]?.isCovered)
  const { density } = layOutMasterRowFrame(rows[0]?.box ?? box)
  const isRoomy = density.name === 'roomy'
  const title = formatMesosMasterTitle(master.name)
  const rules = scheduling ? [`Allocation: ${scheduling}`, `Rule: ${scheduling}`, scheduling] : []
  const status = receivers.length > 0 ? 'Waits for a reply' : 'No open offer'
  // A narrow figure has no column headings, so only this title names the master.
  const titles =
    master.status === 'down' ? [`${title} crashed`, 'Crashed'] : layout.isWide ? [...rules, status] : [title]
  const size = isRoomy ? 15 : 13
  const text = firstTextThatFits(titles, box.width - (isRoomy ? 36 : 18), size) ?? ''
  const tab = rectCenteredAt(
    { x: rectCenter(box).x, y: box.y - 2 },
    estimateTextWidth(text, size) + size + 4,
    2 * size - 3,
  )
  return (
    <FigureCard {...getCardPropsOfNode(master)} {...{ box, density }} title="" className={styles.clickable}>
      <path
        d={dividers.map((row) => `M${box.x + 16} ${row.box.y}h${box.width - 32}`).join('')}
        stroke="var(--line)"
        strokeWidth={1.25}
        strokeLinecap="round"
      />
      {rows.map((row, i) =>
        master.status === 'down' ? (
          <LostRecord key={row.box.y} row={row} isOneAgent={layout.hasRows} />
        ) : (
          !row.isCovered && (
            <MasterRowCard
              key={row.box.y}
              row={row}
              capacities={scene.rowCapacities}
              agent={layout.hasRows ? scene.agents[i] : undefined}
            />
          )
        ),
      )}
      <LabeledBox
        box={tab}
        shape={paintShape(master.status === 'down' ? 'failed' : 'faint', 1)}
        text={text}
        size={size}
        weight={500}
        tone="plain"
      />
    </FigureCard>
  )
}

/** A crashed master has lost its record of the free resources. */
function LostRecord({ row, isOneAgent }: { row: MasterRow; isOneAgent: boolean }) {
  const { box, density } = layOutMasterRowFrame(row.box)
  const draw = ({ x, y, width }: PixelRect) => (
    <FigureText
      {...{ x, width }}
      y={y + density.lineHeight / 2}
      text={['Record lost, no offers', 'Record lost']}
      size={density.textSize}
      tone="failed"
    />
  )
  return (
    <FigureCard
      {...{ box, density }}
      title={[...(isOneAgent ? [`Free on ${row.name}: ?`] : []), 'Free CPUs: ?', 'Free: ?']}
      frame={NO_FRAME}
      bodies={[{ height: density.lineHeight, draw }]}
    />
  )
}
