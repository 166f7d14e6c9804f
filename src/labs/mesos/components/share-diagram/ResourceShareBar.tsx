import { formatResourceShare, resourceAmount, roundToThousandths } from '../../../../protocols/mesos/resources.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { clamp, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { Tone } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../../ui/marks/LabeledBox.tsx'
import {
  type DominantShareDiagramLayout,
  getQueueHead,
  type ShareDiagramRow,
} from '../../layout/dominantShareDiagram.ts'
import { splitIntoResourceCells } from '../../layout/resourceCells.ts'
import { getShareBarPart, type ShareBarLayout } from '../../layout/shareBar.ts'
import { getFrameworkTone } from '../../model/frameworkStyle.ts'
import { formatAmountInWords, RESOURCE_TITLES } from '../../text.ts'
import { MESOS_TITLE } from '../figureParts.tsx'
import { insetShareBarCell, ShareBar } from '../ShareBar.tsx'

/** Narrower free cells could not hold the word "free", so they are merged. */
const MIN_FREE_CELL_WIDTH = 39

interface ResourceShareBarProps {
  diagram: DominantShareDiagramLayout
  bar: ShareBarLayout
  agentName: string | undefined
}

/** Draws a bar of the diagram with its captions. */
export function ResourceShareBar({ bar, agentName, diagram }: ResourceShareBarProps) {
  const { area, queues, locked } = diagram
  const { kind, capacity, box, slots, free } = bar
  const unit = box.width / capacity
  const { y } = rectCenter(box)

  const size = clamp(box.height / 4, 14, box.width > 600 ? 19 : 14)
  const noteSize = size > 17 ? 14.5 : 13.5
  /** A name, and an amount below it if the amount fits. */
  const caption = (x: number, name: string, notes: string[], width: number, tone: Tone, anchor?: 'middle') => {
    const note = box.height >= 42 ? firstTextThatFits(notes, width, noteSize) : undefined
    const shared = { x, anchor }
    return (
      <>
        <FigureText
          {...shared}
          y={note ? y - size * 0.55 : y}
          tone={tone}
          text={[name]}
          width={width}
          size={width < 40 ? 14 : size}
          weight={650}
        />
        <FigureText
          {...shared}
          y={y + size * 0.68}
          text={note ?? ''}
          size={noteSize}
          weight={anchor ? 520 : 450}
          tone={anchor ? tone : 'muted'}
        />
      </>
    )
  }
  const freeAmount = roundToThousandths(free[1] - free[0])
  const lockedAmount = Math.min(freeAmount, locked ? resourceAmount(locked.amount, kind) : 0)
  const lockedCell = { ...getShareBarPart(bar, free[0], free[0] + lockedAmount), fill: 'var(--fail-tint)' }
  const lockedWords = `${formatAmountInWords(kind, lockedAmount)} locked`
  const freeCells = splitIntoResourceCells(free[0] + lockedAmount, free[1], unit < MIN_FREE_CELL_WIDTH ? 0 : unit).map(
    ([from, to]) => getShareBarPart(bar, from, to),
  )
  const labeledCell = freeCells.find(({ width }) => width >= MIN_FREE_CELL_WIDTH)
  const freeWords = formatAmountInWords(kind, roundToThousandths(freeAmount - lockedAmount))
  // A total inside one of several cells would look like that cell's amount.
  const freeTexts = [...(freeCells.length === 1 ? [`${freeWords} free`] : []), 'free']
  const isFull = freeAmount <= 0 && slots.every(({ state }) => state !== 'next')
  const total = formatAmountInWords(kind, capacity)
  const totals = agentName ? [`${total} on ${agentName}`, total] : [total]
  return (
    <ShareBar
      bar={bar}
      freeCells={lockedAmount > 0 ? [lockedCell, ...freeCells] : freeCells}
      isPale={diagram.isPeak}
      offsetOf={({ identity, box: slot }) => {
        const queue = queues.find(({ framework }) => framework.name === identity.name) as ShareDiagramRow
        const [from, to] = [rectCenter(getQueueHead(queue)), rectCenter(slot)]
        return { x: from.x - to.x, y: from.y - to.y }
      }}
      drawCaption={({ identity, label, amount, state, box: slot }) => {
        const words = formatAmountInWords(kind, resourceAmount(amount, kind))
        // A single task shows both of its shares, so that the reader sees which share is larger.
        const notes =
          slots.length === 1 && state !== 'next'
            ? [`${words}: ${formatResourceShare(slot.width / box.width)}`, words]
            : [words]
        const tone = state === 'next' ? getFrameworkTone(identity) : 'strong'
        return caption(rectCenter(slot).x, label, notes, insetShareBarCell(slot).width - 2, tone, 'middle')
      }}
    >
      {isFull && box.height >= 60 && box.x - area.x > 100 && (
        <g data-sent-now={slots.some(({ state }) => state === 'new')}>
          <FigureText {...MESOS_TITLE} x={area.x} y={y + 34} text="all in use" size={13.5} />
        </g>
      )}
      {caption(area.x, RESOURCE_TITLES[kind], totals, box.x - area.x, 'strong')}
      {locked && lockedAmount > 0 && (
        <BoxText
          box={insetShareBarCell(lockedCell)}
          text={[`${lockedWords} in the offer to ${locked.by}`, lockedWords, 'locked']}
          tone="failed"
        />
      )}
      {labeledCell && <BoxText box={insetShareBarCell(labeledCell)} text={freeTexts} />}
    </ShareBar>
  )
}
