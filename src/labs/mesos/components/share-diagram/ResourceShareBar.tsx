import { formatResourceShare, resourceAmount, roundToThousandths } from '../../../../protocols/mesos/resources.ts'
import { clamp, padRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { DominantShareDiagramLayout, ShareDiagramBar, ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { splitIntoResourceCells } from '../../layout/resourceCells.ts'
import { getFrameworkColors } from '../../model/frameworkStyle.ts'
import { formatAmountInWords, RESOURCE_TITLES } from '../../text.ts'
import { MesosLabel, MesosMovingShapes, MesosTitle, pickTextThatFits } from '../figureParts.tsx'
import styles from '../MesosFigure.module.css'
import { getQueueHead } from './queueGeometry.ts'

/** Narrower free cells could not hold the word "free", so they are merged. */
const MIN_FREE_CELL_WIDTH = 39

interface ResourceShareBarProps {
  diagram: DominantShareDiagramLayout
  bar: ShareDiagramBar
  agentName: string | undefined
}

/** Draws one resource of the cluster, divided into its tasks and its free part. */
export function ResourceShareBar({ bar, agentName, diagram }: ResourceShareBarProps) {
  const { area, queues, locked } = diagram
  const { kind, capacity, box, slots, free } = bar
  const unit = box.width / capacity
  const { y } = rectCenter(box)

  const size = clamp(box.height / 4, 14, box.width > 600 ? 19 : 14)
  const noteSize = size > 17 ? 14.5 : 13.5
  const inset = (x: number, width: number) => {
    const gap = Math.min(4, width / 5)
    return { ...box, x: x + gap / 2, width: width - gap, rx: Math.min(7, width / 4) }
  }
  /** A name, and an amount below it if the amount fits. */
  const caption = (x: number, name: string, notes: string[], width: number, fill: string, anchor?: 'middle') => {
    const note = box.height >= 42 ? pickTextThatFits(notes, width, noteSize) : ''
    const shared = { x, fill, anchor }
    return (
      <>
        <MesosTitle
          {...shared}
          y={note ? y - size * 0.55 : y}
          text={[name]}
          width={width}
          size={width < 40 ? 14 : size}
        />
        <MesosLabel
          {...shared}
          y={y + size * 0.68}
          text={note}
          size={noteSize}
          weight={anchor ? 520 : 450}
          fill={anchor ? fill : 'var(--ink-3)'}
        />
      </>
    )
  }
  const freeAmount = roundToThousandths(free[1] - free[0])
  const lockedAmount = Math.min(freeAmount, locked ? resourceAmount(locked.amount, kind) : 0)
  const lockedCell = inset(box.x + free[0] * unit, lockedAmount * unit)
  const lockedWords = `${formatAmountInWords(kind, lockedAmount)} locked`
  const freeCells = splitIntoResourceCells(free[0] + lockedAmount, free[1], unit < MIN_FREE_CELL_WIDTH ? 0 : unit).map(
    ([from, to]) => inset(box.x + from * unit, (to - from) * unit),
  )
  const labeledCell = freeCells.find(({ width }) => width >= MIN_FREE_CELL_WIDTH - 4)
  const freeWords = formatAmountInWords(kind, roundToThousandths(freeAmount - lockedAmount))
  // A total inside one of several cells would look like that cell's amount.
  const freeTexts = [...(freeCells.length === 1 ? [`${freeWords} free`] : []), 'free']
  const isFull = freeAmount <= 0 && slots.every(({ state }) => state !== 'next')
  const total = formatAmountInWords(kind, capacity)
  const totals = agentName ? [`${total} on ${agentName}`, total] : [total]
  return (
    <g data-bar={kind}>
      {isFull && box.height >= 60 && box.x - area.x > 100 && (
        <g data-sent-now={slots.some(({ state }) => state === 'new')}>
          <MesosTitle x={area.x} y={y + 34} text="all in use" size={13.5} />
        </g>
      )}
      {caption(area.x, RESOURCE_TITLES[kind], totals, box.x - area.x, 'var(--ink)')}
      {locked && lockedAmount > 0 && (
        <>
          <g className={styles.lockedPart}>
            <rect {...lockedCell} />
          </g>
          <MesosLabel
            {...rectCenter(lockedCell)}
            text={[`${lockedWords} in the offer to ${locked.by}`, lockedWords, 'locked']}
            fill="var(--fail-ink)"
            width={lockedCell.width}
            anchor="middle"
          />
        </>
      )}
      <g className={styles.freePart}>
        {freeCells.map((cell) => (
          <rect key={cell.x} {...cell} />
        ))}
      </g>
      {labeledCell && (
        <MesosLabel {...rectCenter(labeledCell)} text={freeTexts} width={labeledCell.width} anchor="middle" />
      )}
      {slots.map(({ framework, label, amount, state, box: slot }) => {
        const { base, ink } = getFrameworkColors(framework.identity)
        const queue = queues.find((row) => row.framework === framework) as ShareDiagramRow
        const head = getQueueHead(queue)
        const [center, origin] = [rectCenter(slot), rectCenter(head)]
        const shape = inset(slot.x, slot.width)
        const words = formatAmountInWords(kind, resourceAmount(amount, kind))
        return (
          <g key={slot.x}>
            {/* A new task covers its dashed slot when it has arrived. */}
            {state !== 'allocated' && (
              <rect
                {...padRect(shape, -Math.min(1.5, shape.width / 4))}
                rx={shape.rx}
                data-next-task={state === 'next' ? label : undefined}
                fill="var(--paper)"
                stroke={base}
                strokeWidth={2}
                strokeDasharray="6 5"
              />
            )}
            <MesosMovingShapes
              during={state === 'new' && 'changing'}
              offset={{ x: origin.x - center.x, y: origin.y - center.y }}
            >
              {state !== 'next' && (
                <rect {...shape} fill={`color-mix(in oklab, ${base} ${diagram.isPeak ? 42 : 64}%, var(--paper))`} />
              )}
              {caption(
                center.x,
                label,
                // A single task shows both of its shares, so that the reader sees which share is larger.
                slots.length === 1 && state !== 'next'
                  ? [`${words}: ${formatResourceShare(slot.width / box.width)}`, words]
                  : [words],
                shape.width - 2,
                state === 'next' ? ink : 'var(--ink)',
                'middle',
              )}
            </MesosMovingShapes>
          </g>
        )
      })}
    </g>
  )
}
