import { sum } from 'd3-array'
import type { CustomStatusTone } from '../../../protocols/custom/view.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { fontOfField, layOutFieldRows, measureCardText, NODE_CARD_SIZES, shortenCardText } from '../layout/cardLines.ts'
import type { NodeCard } from '../model/nodeCards.ts'
import type { ValueColors } from '../model/valueColors.ts'
import {
  DurableFieldIcon,
  FieldRow,
  FieldValueText,
  NodeNameCapsule,
  paintNodeCard,
  RunningTimerIcon,
} from './cardParts.tsx'

const { font, line, header, padding, bottom, icon, gap } = NODE_CARD_SIZES

/** Draws the timer that fires next, between `left` and `right`. The tooltip lists all timers. */
function TimerRow({ timers, left, right, y }: Pick<NodeCard, 'timers'> & { left: number; right: number; y: number }) {
  const [next] = timers
  if (next === undefined) return null
  const remaining = timers.length > 1 ? `${next.remaining}, +${timers.length - 1}` : next.remaining
  const nameWidth = right - left - icon - estimateTextWidth(remaining, font) - 4
  const hasName = nameWidth >= Math.min(measureCardText(next.name), 40)
  return (
    <g data-timer={next.name}>
      <title>{timers.map((timer) => `Timer ${timer.name} fires ${timer.remaining}`).join('\n')}</title>
      <RunningTimerIcon x={left + 6 + (hasName ? 0 : nameWidth)} y={y} />
      {hasName && <SmallFigureText x={left + icon} y={y} text={next.name} width={nameWidth} />}
      <SmallFigureText x={right} y={y} text={remaining} anchor="end" />
    </g>
  )
}

/** The icon of each status, as a path in a square from -5 to 5. */
const STATUS_ICONS: Partial<Record<CustomStatusTone | 'crashed', string>> = {
  waiting: 'M-3.5-5h7L-3.5 5h7z',
  working: 'M-5 0H5M1-4l4 4-4 4',
  done: 'M-5 0l3.5 4L5-4',
  blocked: 'M-4-1h8v6h-8zM-2.5-1v-2a2.5 2.5 0 0 1 5 0v2',
  crashed: 'M-4-4l8 8m0-8l-8 8',
}
const STATUS_PILLS: Partial<Record<CustomStatusTone | 'crashed', { pill?: string; tone: Tone }>> = {
  blocked: { pill: TONES.strong.line, tone: 'inverse' },
  crashed: { pill: TONES.failed.tint, tone: 'failed' },
}
/** In a narrower card, a status has no icon and smaller margins. */
const MIN_WIDTH_FOR_ICON = 150

/** Draws the node's circle, its role and its status. If space is short, the role is left out. */
function CardHeader({ card, width, y, note }: { card: NodeCard; width: number; y: number; note: string }) {
  const [word, kind] = card.isDown ? (['Crashed', 'crashed'] as const) : (card.status ?? [note, 'idle'])
  const radius = y - 3.5
  const name = shortenCardText(card.node, 0.4 * width, 'ui')
  const nameWidth = Math.max(2 * radius, measureCardText(name, 'ui') + 8)
  const isNarrow = width < MIN_WIDTH_FOR_ICON
  const [left, right] = [6 + nameWidth + 7, width - (isNarrow ? 6 : padding)]
  const icon = isNarrow ? undefined : STATUS_ICONS[kind]
  const status = shortenCardText(word, right - left - (icon ? 16 : -6), 'ui')
  const statusLeft = right - measureCardText(status, 'ui') - (icon ? 16 : 0)
  const role = shortenCardText(card.role ?? '', statusLeft - left - gap, 'ui')
  const { pill, tone } = STATUS_PILLS[kind] ?? { tone: 'plain' }
  return (
    <>
      <NodeNameCapsule
        card={card}
        box={{ x: 6, y: y - radius + 1, width: nameWidth, height: 2 * radius }}
        size={font}
      />
      {(role === card.role || role.length > 6) && (
        <SmallFigureText x={left} y={y + 1} text={role} tone="strong" weight={600} />
      )}
      <g data-status={kind}>
        <title>{card.downtime || word}</title>
        {pill && word && (
          <rect x={statusLeft - 5} y={y - 9.5} width={right - statusLeft + 10} height={21} rx={5} fill={pill} />
        )}
        {icon && (
          <path
            d={icon}
            transform={`translate(${statusLeft + 6} ${y + 1})`}
            {...paintLine(tone, 1.5)}
            strokeLinecap="round"
            strokeLinejoin="round"
          />
        )}
        <SmallFigureText x={right} y={y + 1} text={status} anchor="end" tone={tone} weight={pill ? 600 : 500} />
      </g>
    </>
  )
}

interface NodeStateCardProps {
  card: NodeCard
  rect: PixelRect
  colors: ValueColors
  /** Spreads out the lines. */
  spacing?: number
  isChosen?: boolean
}

/** A node's name, status, fields and timers. If they do not all fit, the timers move to the card's header. */
export function NodeStateCard({ card, rect, colors, spacing = 1, isChosen }: NodeStateCardProps) {
  const { node, fields } = card
  // A view decides what its cards show, and the State panel lists the timers.
  const timers = fields[0]?.isWorded ? [] : card.timers
  const right = rect.width - padding
  const lineCount = Math.max(0, Math.floor((rect.height / spacing - header - bottom) / line + 0.01))
  const hasTimerRow = timers.length > 0 && lineCount > fields.length
  const rows = layOutFieldRows(fields, right - padding, lineCount - Number(hasTimerRow))
  const isComplete = rows.length === fields.length
  const topOfLine = (index: number) => spacing * (header + index * line)
  const headerY = (spacing * header) / 2
  return (
    <g transform={`translate(${rect.x} ${rect.y})`} data-card={node}>
      {isChosen && <rect {...padRect({ ...rect, x: 0, y: 0 }, 3)} rx={13} {...paintLine('strong', 2)} />}
      <rect width={rect.width} height={rect.height} rx={10} {...paintNodeCard(card)} />
      <CardHeader
        card={card}
        width={rect.width}
        y={headerY}
        note={isComplete ? '' : `${rows.length} of ${fields.length} fields`}
      />
      {rows.map(({ field, name, lines }, index) => {
        const first = sum(rows.slice(0, index), (row) => row.lines.length)
        const y = topOfLine(first + 0.5)
        return (
          <FieldRow
            key={field.name}
            field={field}
            rect={{ x: 5, y: topOfLine(first), width: rect.width - 10, height: lines.length * line * spacing }}
          >
            <SmallFigureText x={padding} y={y} text={name} font={fontOfField(field)} />
            {field.isDurable && <DurableFieldIcon x={padding + measureCardText(name) + 10} y={y} />}
            {lines.map((valueLine, offset) => (
              <FieldValueText
                key={offset}
                field={field}
                line={valueLine}
                colors={colors}
                x={right}
                y={topOfLine(first + offset + 0.5)}
              />
            ))}
          </FieldRow>
        )
      })}
      {hasTimerRow && <TimerRow timers={timers} left={padding} right={right} y={topOfLine(lineCount - 0.5)} />}
      {!hasTimerRow && isComplete && !card.status && !card.role && (
        <TimerRow timers={timers} left={rect.width / 2} right={right} y={headerY + 1} />
      )}
    </g>
  )
}
