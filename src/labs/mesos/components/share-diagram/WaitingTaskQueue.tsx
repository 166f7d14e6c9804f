import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, padRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { DominantShareDiagramLayout, ShareDiagramBar, ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { getFrameworkColors } from '../../model/frameworkStyle.ts'
import { formatResourcesInWords } from '../../text.ts'
import {
  MesosBareNode,
  MesosDottedArrow,
  MesosLabel,
  MesosTaskChip,
  MesosTitle,
  pickTextThatFits,
} from '../figureParts.tsx'
import styles from '../MesosFigure.module.css'
import { getQueueHead, getQueueRowParts } from './queueGeometry.ts'

/** Draws a framework's name, the demand of its tasks, and its waiting tasks. */
export function WaitingTaskQueue({ row, diagram }: { row: ShareDiagramRow; diagram: DominantShareDiagramLayout }) {
  const { box, framework, side } = row
  const { name, identity, demand, status, decline } = framework
  const { body, isWide, titleY, titleWidth } = getQueueRowParts(row)
  const waiting = diagram.partitions.length > 0 ? [] : framework.waiting
  const head = getQueueHead(row)
  const bar = diagram.bars.at(side > 0 ? -1 : 0)
  const slot = bar?.slots.find((one) => one.framework === framework && one.state === 'next')?.box
  const shortBar = diagram.bars.find(({ kind }) => kind === decline?.lacking)
  const pitch = head.width + (isWide ? 8 : 4)
  const places = Math.max(1, Math.floor((body.x + body.width - head.x + 4) / pitch))
  const chips = waiting.length > places ? [...waiting.slice(0, places - 1), `+${waiting.length - places + 1}`] : waiting

  const [titleSize, size] = isWide ? [17, 15] : [14, 13]
  const titles = isWide && name.length < 3 ? [`Framework ${name}`] : [name]
  const title = pickTextThatFits(titles, titleWidth, titleSize) || identity.letters
  const indent = estimateTextWidth(title, titleSize) + (isWide ? 14 : 8)
  const note = { x: body.x, y: rectCenter(head).y, size, fill: 'var(--ink-3)' }
  // The outline and the outcome's badges belong at the name, not at the empty top of a tall row.
  const blank = Math.max(0, Math.min(titleY - 12, head.y) - box.y)
  const needs = demand && formatResourcesInWords(demand)
  const demands = needs ? [`Each task needs ${needs.replace(/, (?!.*, )/, ' and ')}.`, `${needs} per task`, needs] : []
  return (
    <>
      <MesosBareNode node={framework} box={padRect({ ...box, y: box.y + blank, height: box.height - blank }, 4)}>
        <g className={styles.caption}>
          <MesosTitle x={box.x} y={titleY} text={title} size={titleSize} fill={getFrameworkColors(identity).ink} />
        </g>
        <MesosLabel
          x={box.x + indent}
          y={titleY}
          text={status === 'down' ? ['Crashed'] : demands}
          width={titleWidth - indent}
          size={size}
          fill={status === 'down' ? 'var(--fail-ink)' : 'var(--ink-3)'}
        />
        {head.x > body.x && chips.length > 0 && <MesosLabel {...note} text="Waiting" />}
        {framework.waiting.length === 0 && diagram.partitions.length === 0 && status !== 'down' && (
          <MesosLabel
            {...note}
            text={diagram.isPeak ? ['All tasks have finished', 'Finished'] : ['No waiting tasks', 'None waiting']}
            width={body.width}
          />
        )}
        {chips.map((label, i) => (
          <MesosTaskChip
            key={i}
            box={{ ...head, x: head.x + i * pitch }}
            {...{ label, identity }}
            isSolid={(slot || decline) && i === 0}
          />
        ))}
      </MesosBareNode>
      {decline && bar && (
        <MesosTitle
          x={box.x + box.width}
          y={side > 0 ? (box.y + bar.box.y + bar.box.height) / 2 : (box.y + box.height + bar.box.y) / 2}
          text={decline.texts}
          width={box.width}
          size={titleSize}
          fill="var(--fail-ink)"
          anchor="end"
        />
      )}
      {shortBar && <FreePartOutline bar={shortBar} />}
      {slot && !decline && chips.length > 0 && <NextTaskArrow area={diagram.area} {...{ head, slot, size }} />}
    </>
  )
}

function FreePartOutline({
  bar: {
    box,
    capacity,
    free: [from, to],
  },
}: {
  bar: ShareDiagramBar
}) {
  const unit = box.width / capacity
  const part = { ...box, x: box.x + from * unit, width: Math.max(0, to - from) * unit }
  return (
    <rect
      {...part}
      y={box.y - 2}
      height={box.height + 4}
      rx={8}
      fill="none"
      stroke="var(--fail)"
      strokeWidth={2.5}
      strokeDasharray="6 4"
    />
  )
}

/** Points from a framework's first waiting task to its dashed slot. The arrow is straight if the slot is opposite. */
function NextTaskArrow({ head, slot, area, size }: Record<'head' | 'slot' | 'area', PixelRect> & { size: number }) {
  const isDownward = slot.y > head.y
  const from = { x: rectCenter(head).x, y: isDownward ? head.y + head.height + 6 : head.y - 6 }
  const inset = Math.min(24, slot.width / 2)
  const to = {
    x: clamp(from.x, slot.x + inset, slot.x + slot.width - inset),
    y: isDownward ? slot.y - 4 : slot.y + slot.height + 4,
  }
  if (Math.abs(to.y - from.y) < 20) return null
  const turn = from.y + 0.35 * (to.y - from.y)
  // The label is on the side of the arrowhead that the line does not come from, if there is space.
  const isLabelLeft = to.x < from.x
  const hasLabel = (isLabelLeft ? to.x - area.x : area.x + area.width - to.x) > 90
  return (
    <>
      <MesosDottedArrow from={from} via={to.x === from.x ? [] : [from, to].map(({ x }) => ({ x, y: turn }))} to={to} />
      {hasLabel && (
        <MesosTitle
          x={to.x + (isLabelLeft ? -16 : 16)}
          y={(from.y + to.y) / 2}
          text="next task"
          size={size}
          fill="var(--msg-ink)"
          anchor={isLabelLeft ? 'end' : 'start'}
        />
      )}
    </>
  )
}
