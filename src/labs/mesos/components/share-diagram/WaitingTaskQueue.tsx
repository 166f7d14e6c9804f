import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, padRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { FigureArrow, type FigureArrowProps } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import {
  type DominantShareDiagramLayout,
  getQueueHead,
  getQueueRowParts,
  type ShareDiagramRow,
} from '../../layout/dominantShareDiagram.ts'
import { getShareBarPart } from '../../layout/shareBar.ts'
import { getFrameworkTone } from '../../model/frameworkStyle.ts'
import { formatResourcesInWords } from '../../text.ts'
import { MesosBareNode, MesosTaskChip, PATH_AHEAD } from '../figureParts.tsx'
import styles from '../MesosFigure.module.css'
import { MesosHandle } from '../MesosHandles.tsx'

/** Draws a framework's name, the demand of its tasks, and its waiting tasks. */
export function WaitingTaskQueue({ row, diagram }: { row: ShareDiagramRow; diagram: DominantShareDiagramLayout }) {
  const { box, framework, side } = row
  const { name, identity, demand, status, decline } = framework
  const { body, isWide, titleY, titleWidth } = getQueueRowParts(row)
  const waiting = diagram.partitions.length > 0 ? [] : framework.waiting
  const head = getQueueHead(row)
  const bar = diagram.bars.at(side > 0 ? -1 : 0)
  const slot = bar?.slots.find((one) => one.identity === identity && one.state === 'next')?.box
  const shortBar = diagram.bars.find(({ kind }) => kind === decline?.lacking)
  const pitch = head.width + (isWide ? 8 : 4)
  const places = Math.max(1, Math.floor((body.x + body.width - head.x + 4) / pitch))
  const chips = waiting.length > places ? [...waiting.slice(0, places - 1), `+${waiting.length - places + 1}`] : waiting

  const [titleSize, size] = isWide ? [17, 15] : [14, 13]
  const titles = isWide && name.length < 3 ? [`Framework ${name}`] : [name]
  const title = firstTextThatFits(titles, titleWidth, titleSize) || identity.letters
  const indent = estimateTextWidth(title, titleSize) + (isWide ? 14 : 8)
  const note = { x: body.x, y: rectCenter(head).y, size, tone: 'muted' } as const
  // The outline and the outcome's badges belong at the name, not at the empty top of a tall row.
  const blank = Math.max(0, Math.min(titleY - 12, head.y) - box.y)
  const needs = demand && formatResourcesInWords(demand)
  const demands = needs ? [`Each task needs ${needs.replace(/, (?!.*, )/, ' and ')}.`, `${needs} per task`, needs] : []
  const demandText = firstTextThatFits(demands, titleWidth - indent, size)
  const arrow = slot && !decline && chips.length > 0 && layOutArrowToSlot(head, slot, diagram.area, size)
  return (
    <>
      <MesosBareNode node={framework} box={padRect({ ...box, y: box.y + blank, height: box.height - blank }, 4)}>
        <FigureText
          className={styles.caption}
          x={box.x}
          y={titleY}
          text={title}
          size={titleSize}
          weight={650}
          tone={getFrameworkTone(identity)}
        />
        <FigureText
          x={box.x + indent}
          y={titleY}
          text={status === 'down' ? ['Crashed'] : demands}
          width={titleWidth - indent}
          size={size}
          tone={status === 'down' ? 'failed' : 'muted'}
        />
        {head.x > body.x && chips.length > 0 && <FigureText {...note} text="Waiting" />}
        {framework.waiting.length === 0 && diagram.partitions.length === 0 && status !== 'down' && (
          <FigureText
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
        {demandText && status !== 'down' && (
          <MesosHandle
            node={name}
            tasks={framework.taskNames}
            box={{ x: box.x + indent - 4, y: titleY - 13, width: estimateTextWidth(demandText, size) + 8, height: 26 }}
            isUnderlined
          />
        )}
      </MesosBareNode>
      {decline && bar && (
        <FigureText
          x={box.x + box.width}
          y={side > 0 ? (box.y + bar.box.y + bar.box.height) / 2 : (box.y + box.height + bar.box.y) / 2}
          text={decline.texts}
          width={box.width}
          size={titleSize}
          tone="failed"
          anchor="end"
          weight={650}
        />
      )}
      {shortBar && (
        <rect
          {...getShareBarPart(shortBar, ...shortBar.free)}
          y={shortBar.box.y - 2}
          height={shortBar.box.height + 4}
          rx={8}
          {...paintLine('failed', 2.5)}
          strokeDasharray="6 4"
        />
      )}
      {arrow && <FigureArrow {...PATH_AHEAD} {...arrow} />}
    </>
  )
}

/** Points from a framework's first waiting task to its dashed slot. The arrow is straight if the slot is opposite. */
function layOutArrowToSlot(
  head: PixelRect,
  slot: PixelRect,
  area: PixelRect,
  size: number,
): FigureArrowProps | undefined {
  const isDownward = slot.y > head.y
  const from = { x: rectCenter(head).x, y: isDownward ? head.y + head.height + 6 : head.y - 6 }
  const inset = Math.min(24, slot.width / 2)
  const to = {
    x: clamp(from.x, slot.x + inset, slot.x + slot.width - inset),
    y: isDownward ? slot.y - 4 : slot.y + slot.height + 4,
  }
  if (Math.abs(to.y - from.y) < 20) return undefined
  const turn = from.y + 0.35 * (to.y - from.y)
  // The label is on the side of the arrowhead that the line does not come from, if there is space.
  const isLabelLeft = to.x < from.x
  const hasLabel = (isLabelLeft ? to.x - area.x : area.x + area.width - to.x) > 90
  const via = to.x === from.x ? [] : [from, to].map(({ x }) => ({ x, y: turn }))
  const labelAt = { x: to.x + (isLabelLeft ? -16 : 16), y: (from.y + to.y) / 2 }
  return {
    path: { corners: [from, ...via, to] },
    label: hasLabel
      ? { ...labelAt, text: 'next task', size, anchor: isLabelLeft ? 'end' : 'start', weight: 650 }
      : undefined,
  }
}
