import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { type PixelRect, padRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { DominantShareDiagramLayout, ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { getFrameworkColors } from '../../model/frameworkStyle.ts'
import { formatResourcesInWords } from '../../text.ts'
import {
  MesosDottedArrow,
  MesosLabel,
  MesosNodeCard,
  MesosTaskChip,
  MesosTitle,
  pickTextThatFits,
} from '../figureParts.tsx'
import { getQueueHead, getShareCardParts } from './queueGeometry.ts'

/** Draws a framework's card: its name, the demand of its tasks, and its waiting tasks. */
export function WaitingTaskQueue({ row, diagram }: { row: ShareDiagramRow; diagram: DominantShareDiagramLayout }) {
  const { box, framework } = row
  const { name, identity, demand, status } = framework
  const { body, isWide, titleY } = getShareCardParts(row)
  const waiting = diagram.partitions.length > 0 ? [] : framework.waiting
  const head = getQueueHead(row)
  const slot = diagram.bars[0]?.slots.find((one) => one.framework === framework && one.state === 'next')?.box
  const pitch = head.width + (isWide ? 6 : 4)
  const places = Math.max(1, Math.floor((body.x + body.width - head.x + 4) / pitch))
  const chips = waiting.length > places ? [...waiting.slice(0, places - 1), `+${waiting.length - places + 1}`] : waiting

  const [titleSize, size] = isWide ? [17, 15] : [14, 13]
  const titles = isWide && name.length < 3 ? [`Framework ${name}`] : [name]
  const title = pickTextThatFits(titles, body.width, titleSize) || identity.letters
  const indent = estimateTextWidth(title, titleSize) + 8
  const needs = demand && formatResourcesInWords(demand)
  const demands = needs ? [`Each task needs ${needs.replace(/, (?!.*, )/, ' and ')}.`, `${needs} per task`, needs] : []
  return (
    <>
      <MesosNodeCard node={{ ...framework, status: status === 'down' ? status : 'member', active: false }} box={box}>
        {status !== 'down' && (
          <rect
            {...padRect(box, 0.5)}
            rx={Math.min(13, box.height / 4)}
            fill={`color-mix(in oklab, ${getFrameworkColors(identity).tint} 45%, var(--paper))`}
          />
        )}
        <MesosTitle x={body.x} y={titleY} text={title} size={titleSize} fill={getFrameworkColors(identity).ink} />
        <MesosLabel
          x={body.x + indent}
          y={titleY}
          text={status === 'down' ? ['Crashed'] : demands}
          width={body.width - indent}
          size={size}
          fill={status === 'down' ? 'var(--fail-ink)' : 'var(--ink-3)'}
        />
        {isWide && chips.length > 0 && (
          <MesosLabel x={body.x} y={rectCenter(head).y} text="Waiting" size={size} fill="var(--ink-3)" />
        )}
        {framework.waiting.length === 0 && status !== 'down' && (
          <MesosLabel
            x={body.x}
            y={rectCenter(head).y}
            text={['No waiting tasks', 'None waiting']}
            width={body.width}
            size={size}
            fill="var(--ink-3)"
          />
        )}
        {chips.map((label, i) => (
          <MesosTaskChip
            key={i}
            box={{ ...head, x: head.x + i * pitch }}
            {...{ label, identity }}
            isSolid={slot && i === 0}
          />
        ))}
      </MesosNodeCard>
      {slot && chips.length > 0 && <NextTaskArrow area={diagram.area} head={head} card={box} slot={slot} size={size} />}
    </>
  )
}

/** Points from a framework's first waiting task to its dashed slot, through the gap below the cards. */
function NextTaskArrow({
  head,
  card,
  slot,
  area,
  size,
}: Record<'head' | 'card' | 'slot' | 'area', PixelRect> & { size: number }) {
  const to = { x: rectCenter(slot).x, y: slot.y - 4 }
  const from = { x: rectCenter(head).x, y: head.y + head.height + 5 }
  const cardEnd = card.y + card.height
  if (to.y - cardEnd <= 26) return null
  const turn = cardEnd + (to.y - cardEnd - 14) / 2
  // The label is on the side of the arrowhead that the line does not come from, if there is space.
  const isLabelLeft = to.x < from.x
  const hasLabel = (isLabelLeft ? to.x - area.x : area.x + area.width - to.x) > 90
  return (
    <>
      <MesosDottedArrow
        from={from}
        via={[
          { ...from, y: turn },
          { ...to, y: turn },
        ]}
        to={to}
      />
      {hasLabel && (
        <MesosTitle
          x={to.x + (isLabelLeft ? -16 : 16)}
          y={(cardEnd + to.y) / 2 + 2}
          text="next task"
          size={size}
          fill="var(--msg-ink)"
          anchor={isLabelLeft ? 'end' : 'start'}
        />
      )}
    </>
  )
}
