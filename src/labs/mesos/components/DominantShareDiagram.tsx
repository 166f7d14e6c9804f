import { memo } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { formatResourceShare, resourceAmount } from '../../../protocols/mesos/resources.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { MesosNodeAppearance } from '../layout/agentShapes.ts'
import type { DominantShareDiagramLayout, ShareDiagramBar, ShareDiagramRow } from '../layout/dominantShareDiagram.ts'
import { splitIntoResourceCells } from '../layout/resourceCells.ts'

import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { formatAmountInWords, formatMesosMasterTitle, formatResourcesInWords, RESOURCE_TITLES } from '../text.ts'
import {
  MesosHighlight,
  MesosLabel,
  MesosMovingShapes,
  MesosTaskChip,
  MesosTitle,
  pickTextThatFits,
  widthOfMesosTaskChip,
} from './figureParts.tsx'
import styles from './MesosFigure.module.css'

interface DiagramProps {
  diagram: DominantShareDiagramLayout
}

interface DominantShareDiagramProps extends DiagramProps {
  /** Undefined if the bars add up several agents. */
  agent: MesosNodeAppearance | undefined
  master: MesosNodeAppearance
}

/** Explains DRF: the shares start on one line, and the framework with the shortest share launches the next task. */
export const DominantShareDiagram = memo(function DominantShareDiagram({
  diagram,
  agent,
  master,
}: DominantShareDiagramProps) {
  const { bars, queues, brackets, captions, isEqual } = diagram
  const masterTitles = [formatMesosMasterTitle(master.name), 'Master']
  const masterCaption =
    master.status === 'down'
      ? { titles: masterTitles, notes: ['crashed'] }
      : brackets.length > 0
        ? { titles: ['Shares'], notes: ['at the master', 'at master'] }
        : { titles: masterTitles }
  return (
    <g data-dominant-shares="" data-equal={isEqual}>
      {agent && <NodeCaption node={agent} box={captions.agent} />}
      <NodeCaption node={master} box={captions.master} {...masterCaption} />
      {brackets.map((row) => (
        <Bracket key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {queues.map((row) => (
        <Queue key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {bars.map((bar) => (
        <Bar key={bar.kind} bar={bar} diagram={diagram} agentName={agent?.name} />
      ))}
    </g>
  )
}, areEqualAsJson)

interface NodeCaptionProps {
  node: MesosNodeAppearance
  box: PixelRect
  titles?: readonly string[]
  notes?: readonly string[]
}

/** A selectable node without a card, because the diagram is about the frameworks. */
function NodeCaption({ node: { name, status, selected }, box, titles = [], notes = [] }: NodeCaptionProps) {
  const isDown = status === 'down'
  const shared = { x: box.x + 4, width: box.width - 4, size: 13.5, fill: isDown ? 'var(--fail-ink)' : 'var(--ink-3)' }
  return (
    <g className={styles.clickable} data-node={name} data-standing={status}>
      <title>{name}</title>
      <rect {...box} rx={6} fill={isDown ? 'var(--fail-tint)' : 'transparent'} />
      {selected && <rect {...box} rx={6} className={styles.halo} />}
      <g className={styles.caption}>
        <MesosTitle {...shared} y={box.y + 9} text={titles} weight={600} />
      </g>
      <MesosLabel {...shared} y={box.y + 25} text={notes} />
    </g>
  )
}

/** Returns the line that holds a queue's text. It lies at the far side of its row, to leave space for the arrow. */
function getQueueLine({ box, side }: ShareDiagramRow): PixelRect {
  const height = clamp(box.height - 12, 22, 36)
  const margin = Math.min(10, (box.height - height) / 2)
  const y = side < 0 ? box.y + margin : box.y + box.height - height - margin
  return { x: box.x, y, width: box.width, height }
}

/** Returns the box of the first waiting task. */
function getQueueHead(row: ShareDiagramRow): PixelRect {
  const line = getQueueLine(row)
  const widest = Math.max(34, ...row.framework.waiting.map(widthOfMesosTaskChip))
  return { ...line, x: line.x + line.width * 0.4, width: widest + (line.height > 30 && line.width > 600 ? 22 : 0) }
}

function Queue({ row, diagram: { bars } }: DiagramProps & { row: ShareDiagramRow }) {
  const { framework, box, side } = row
  const { name, identity, waiting, demand, status } = framework
  const [line, head] = [getQueueLine(row), getQueueHead(row)]
  const { y } = rectCenter(line)
  const isWide = box.width > 600
  const size = isWide ? 17 : 14
  const title = pickTextThatFits(isWide ? [`Framework ${name}`, name] : [name], box.width / 5, size) || identity.letters
  const titleWidth = estimateTextWidth(title, size) + 14
  const needs = demand ? formatResourcesInWords(demand) : ''
  const pitch = head.width + (isWide ? 8 : 4)
  const places = Math.max(1, Math.floor((line.x + line.width - head.x + 4) / pitch))
  const chips = waiting.length > places ? [...waiting.slice(0, places - 1), `+${waiting.length - places + 1}`] : waiting
  const isNext = framework.tasks.some(({ state }) => state === 'next')
  // The arrow is drawn only from a queue that is next to a bar, because it would otherwise cross other queues.
  const slot = bars.at(side < 0 ? 0 : -1)?.slots.find((one) => one.framework === framework && one.state === 'next')?.box
  const [fromX, fromY] = [rectCenter(head).x, y - side * (head.height / 2 + 5)]
  const toY = slot ? rectCenter(slot).y + side * (slot.height / 2 + 4) : fromY
  const margin = Math.min(12, (slot?.width ?? 0) / 2)
  const toX = slot ? clamp(fromX, slot.x + margin, slot.x + slot.width - margin) : fromX
  const length = Math.abs(toY - fromY)
  // The label is centered on the slot, unless it would touch the arrow there.
  const slotX = slot ? rectCenter(slot).x : toX
  const isLabelCentered = toX === fromX && Math.abs(slotX - toX) > 48
  return (
    <>
      <g className={styles.clickable} data-node={name} data-standing={status}>
        <rect {...line} rx={8} fill="transparent" className={framework.selected ? styles.halo : undefined} />
        <MesosTitle x={box.x + 2} y={y} text={title} size={size} fill={getFrameworkColors(identity).ink} />
        <MesosLabel
          x={box.x + titleWidth}
          y={y}
          text={
            status === 'down'
              ? ['Crashed']
              : needs
                ? [`Each task needs ${needs.replace(/,(?!.*,)/, ' and')}.`, `${needs} per task`, needs]
                : []
          }
          width={head.x - box.x - titleWidth - (isWide ? 76 : 4)}
          size={isWide ? 15 : 13}
          fill={status === 'down' ? 'var(--fail-ink)' : 'var(--ink-3)'}
        />
        {isWide && chips.length > 0 && (
          <MesosLabel x={head.x - 14} y={y} text="Waiting" size={15} fill="var(--ink-3)" anchor="end" />
        )}
        {chips.map((label, i) => {
          const x = head.x + i * pitch
          return (
            <MesosTaskChip key={x} box={{ ...head, x }} label={label} identity={identity} isSolid={isNext && i === 0} />
          )
        })}
      </g>
      {chips.length > 0 && length > 22 && length < box.height && (
        <>
          <path className={styles.ahead} d={`M${fromX} ${fromY}L${toX} ${toY}`} markerEnd="url(#head-message)" />
          <MesosTitle
            x={isLabelCentered ? slotX : fromX + (toX > fromX ? -16 : 16)}
            y={(fromY + toY) / 2}
            text="next task"
            size={isWide ? 15 : 13}
            fill="var(--msg-ink)"
            anchor={isLabelCentered ? 'middle' : toX > fromX ? 'end' : 'start'}
          />
        </>
      )}
    </>
  )
}

interface BarProps extends DiagramProps {
  bar: ShareDiagramBar
  agentName: string | undefined
}

function Bar({ bar, agentName, diagram: { area, queues } }: BarProps) {
  const { kind, capacity, box, slots, free } = bar
  const unit = box.width / capacity
  const { y } = rectCenter(box)

  const size = clamp(box.height / 4, 14, box.width > 600 ? 19 : 14)
  const inset = (x: number, width: number) => {
    const gap = Math.min(4, width / 5)
    return { ...box, x: x + gap / 2, width: width - gap, rx: Math.min(7, width / 4) }
  }
  const freeCells = splitIntoResourceCells(...free, unit / 2).map(([from, to]) =>
    inset(box.x + from * unit, (to - from) * unit),
  )
  /** A name, and an amount below it if the amount fits. */
  const caption = (x: number, name: string, notes: string[], width: number, fill: string, anchor?: 'middle') => {
    const note = box.height >= 42 ? pickTextThatFits(notes, width, 13.5) : ''
    const shared = { x, fill, anchor }
    return (
      <>
        <MesosTitle {...shared} y={note ? y - size * 0.55 : y} text={[name]} width={width} size={size} />
        <MesosLabel {...shared} y={y + size * 0.68} text={note} size={13.5} />
      </>
    )
  }
  const isFull = free[1] - free[0] < 1e-6 && slots.every(({ state }) => state !== 'next')
  const total = formatAmountInWords(kind, capacity)
  const totals = agentName ? [`${total} on ${agentName}`, total] : [total]
  return (
    <g data-bar={kind}>
      {isFull && box.height >= 60 && box.x - area.x > 100 && (
        <g data-sent-now={slots.some(({ state }) => state === 'new')}>
          <MesosHighlight x={area.x} y={y + 26} width={74} height={23} />
          <MesosTitle x={area.x + 37} y={y + 37} text="all in use" size={13.5} anchor="middle" />
        </g>
      )}
      {caption(area.x, RESOURCE_TITLES[kind], totals, box.x - area.x, 'var(--ink)')}
      {freeCells.map((cell) => (
        <rect key={cell.x} {...cell} fill="var(--sunken)" opacity={0.75} />
      ))}
      {freeCells[0] && (
        <MesosLabel
          {...rectCenter(freeCells[0])}
          text={['free']}
          width={freeCells[0].width}
          fill="var(--ink-3)"
          anchor="middle"
        />
      )}
      {slots.map(({ framework, label, amount, state, box: slot }) => {
        const { base, ink } = getFrameworkColors(framework.identity)
        const head = getQueueHead(queues.find((row) => row.framework === framework) as ShareDiagramRow)
        const [center, origin] = [rectCenter(slot), rectCenter(head)]
        const shape = inset(slot.x, slot.width)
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
              {state !== 'next' && <rect {...shape} fill={`color-mix(in oklab, ${base} 55%, var(--paper))`} />}
              {caption(
                center.x,
                label,
                [formatAmountInWords(kind, resourceAmount(amount, kind))],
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

/** Measures a framework's share from the left edge of the bars. */
function Bracket({ row, diagram }: DiagramProps & { row: ShareDiagramRow }) {
  const { framework, box, side } = row
  const { name, identity, kind, held, fraction, fractionBefore, weight } = framework
  const { ink, tint } = getFrameworkColors(identity)
  const depth = box.height * 0.68
  const length = fraction * box.width
  const capacity = diagram.bars.find((bar) => bar.kind === kind)?.capacity ?? 0
  const amount = `${held} of ${formatAmountInWords(kind, capacity)}${weight === 1 ? '' : `, weight ${weight}`}`
  const labelSize = box.height > 60 && length > 300 ? 17 : box.height > 50 && box.width > 600 ? 15 : 13
  const measure = `${name}’s ${diagram.measure}`
  const labels = [`${measure}: ${amount}`, `${name}’s share: ${amount}`, `${name}: ${amount}`, amount]
  const label = pickTextThatFits(labels, length - (fraction > 0.8 ? 70 : 6), labelSize)

  const percent = formatResourceShare(fraction)
  const size = clamp(Math.min(box.height / 2, box.width / 12), 16, 44)
  const percentWidth = estimateTextWidth(percent, size)
  const percentX = length + 16
  const isInside = percentX + percentWidth > box.width
  const verdictX = percentX + percentWidth + 14
  const verdictSize = clamp(size / 2, 14, 20)
  const isEqualityShown =
    diagram.isEqual &&
    row === diagram.brackets[0] &&
    diagram.brackets.every((one) => one.framework.verdict.length === 0)
  const verdicts = isEqualityShown
    ? [`The ${diagram.measure}s are equal`, 'The shares are equal', 'equal']
    : framework.verdict
  const verdict = pickTextThatFits(verdicts, box.width - verdictX - 16, verdictSize)
  const during = fraction > 0 && fraction !== fractionBefore && 'changing'
  const tick = Math.min(8, box.height / 9)
  return (
    <g
      data-dominant-share={name}
      transform={`translate(${box.x} ${side > 0 ? box.y + depth : box.y + box.height - depth})`}
    >
      <MesosMovingShapes during={during} stretch={during ? fractionBefore / fraction : 1}>
        <rect
          x={2}
          y={side > 0 ? -depth : 0}
          width={Math.max(0, length - 4)}
          height={depth}
          fill={tint}
          opacity={0.6}
        />
        <path
          d={`M3 ${-tick}V${tick}M3 0H${Math.max(3, length - 3)}m0 ${-tick}V${tick}`}
          fill="none"
          stroke={ink}
          strokeWidth={box.height > 50 ? 4 : 2.5}
          strokeLinecap="round"
          vectorEffect="non-scaling-stroke"
        />
      </MesosMovingShapes>
      {/* The shared styles hide the new values until the bracket has grown. */}
      <g data-sent-now={during !== false}>
        <MesosLabel
          x={(length - (isInside ? 56 : 0)) / 2}
          anchor="middle"
          y={(-side * (depth + 2)) / 2}
          text={label}
          size={labelSize}
          weight={560}
          fill={ink}
        />
        {isInside ? (
          <MesosTitle
            x={length - 10}
            y={(-side * (depth + 2)) / 2}
            text={percent}
            size={Math.min(size, 20)}
            fill={ink}
            anchor="end"
          />
        ) : (
          <MesosTitle x={percentX} y={0} text={percent} size={size} fill={ink} />
        )}
        {!label && !verdict && (
          <MesosLabel
            x={verdictX}
            y={0}
            text={[`is ${measure}`, name]}
            width={box.width - verdictX}
            size={labelSize}
            fill={ink}
          />
        )}
      </g>
      {verdict && (
        <g
          data-picked={!isEqualityShown}
          data-sent-now={
            isEqualityShown && diagram.brackets.some(({ framework: one }) => one.fraction !== one.fractionBefore)
          }
        >
          <MesosHighlight
            x={verdictX}
            y={-verdictSize * 0.85}
            width={estimateTextWidth(verdict, verdictSize) + 16}
            height={verdictSize * 1.8}
          />
          <MesosTitle x={verdictX + 8} y={0} text={verdict} size={verdictSize} weight={600} />
        </g>
      )}
    </g>
  )
}
