import { findByName } from '../../../engine/text/collections.ts'
import type { HdfsRepairPicture } from '../../../problems/figure.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintText } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { BlockIconStyle } from '../components/HdfsBlockIcon.tsx'
import { colorOfBlock } from '../model/blockColor.ts'
import { layOutRackRow, RackOverview } from './RackOverview.tsx'

/** A wider figure would shrink its text below 13 px in a narrow box. The space above the racks is for the copy's arrow. */
const AREA = { x: 0, y: 42, width: 356, height: 214 } as const

/** The datanodes of a repair problem. After the answer, an arrow leads to the new replica. */
export function HdfsRepairFigure({
  datanodes,
  blocks,
  failed,
  copy,
  description,
}: HdfsRepairPicture & { description: string }) {
  function lookOf(name: string, { id, replicas }: HdfsRepairPicture['blocks'][number]): BlockIconStyle | undefined {
    if (!replicas.includes(name)) return name === copy?.to && id === copy.block ? 'coming' : undefined
    if (failed.includes(name)) return 'lost'
    return copy && id !== copy.block ? 'plain' : 'chosen'
  }
  const disks = datanodes.map(({ name, rack }) => ({
    name,
    rack,
    failure: failed.includes(name) ? 'failed' : undefined,
    slots: blocks.map((block) => ({ id: block.id, look: lookOf(name, block) })),
  }))
  const racks = layOutRackRow(disks, AREA, 42)
  const cards = racks.flatMap((rack) => rack.cards)
  const [from = 0, to = 0] = [copy?.from, copy?.to].map((name) => rectCenter(findByName(cards, name)?.box ?? AREA).x)
  return (
    <svg viewBox={`0 0 ${AREA.width} ${AREA.y + AREA.height}`} role="img" aria-label={description}>
      <RackOverview racks={racks} />
      {cards.map(({ name, failure = '', box }) => (
        <FigureText
          key={name}
          x={rectCenter(box).x}
          y={box.y + box.height + 10.5}
          anchor="middle"
          size={13}
          {...paintText('failed')}
          text={failure}
        />
      ))}
      {copy && (
        <FigureArrow
          path={{
            corners: [
              { x: from, y: 46 },
              { x: from, y: 22 },
              { x: to, y: 22 },
              { x: to, y: 46 },
            ],
          }}
          tone="key"
          width={2.5}
          label={{ x: (from + to) / 2, y: 9.5, ...paintText('key'), text: `copy of ${copy.block}` }}
          data-block-color={colorOfBlock(copy.block)}
        />
      )}
    </svg>
  )
}
