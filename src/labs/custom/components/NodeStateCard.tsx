import { sum } from 'd3-array'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { layOutFieldRows, measureCardText, NODE_CARD_SIZES, shortenCardText } from '../layout/cardLines.ts'
import type { NodeCard } from '../model/nodeCards.ts'
import { DurableFieldIcon, FieldTooltip, FieldValueText, RunningTimerIcon } from './cardParts.tsx'
import styles from './figure.module.css'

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
      {hasName && (
        <text className={styles.code} x={left + icon} y={y + 4.5}>
          {shortenCardText(next.name, nameWidth)}
        </text>
      )}
      <text x={right} y={y + 4.5} textAnchor="end">
        {remaining}
      </text>
    </g>
  )
}

/** A node's name, status, fields and timers. If they do not all fit, the timers move to the card's header. */
export function NodeStateCard({ card, rect }: { card: NodeCard; rect: PixelRect }) {
  const { node, fields, timers, isDown, isActive } = card
  const right = rect.width - padding
  const lineCount = Math.floor((rect.height - header - bottom) / line + 0.01)
  const hasTimerRow = timers.length > 0 && lineCount > fields.length
  const rows = layOutFieldRows(fields, right - padding, lineCount - Number(hasTimerRow))
  const hiddenCount = fields.length - rows.length
  const name = truncateTextToWidth(node, rect.width * 0.4, font + 1)
  const statusLeft = padding + estimateTextWidth(name, font + 1) + gap
  const status = hiddenCount > 0 && !isDown ? `${rows.length} of ${fields.length} fields` : card.status
  const hasTimerInHeader = timers.length > 0 && !hasTimerRow && hiddenCount === 0
  const centerOfLine = (index: number) => header + (index + 0.5) * line
  return (
    <g
      className={styles.node}
      transform={`translate(${rect.x} ${rect.y})`}
      data-card={node}
      data-down={isDown || undefined}
      data-active={isActive || undefined}
    >
      <rect className={styles.card} width={rect.width} height={rect.height} rx={8} />
      <text className={styles.name} x={padding} y={19} fontSize={font + 1}>
        {name}
      </text>
      {hasTimerInHeader ? (
        <TimerRow timers={timers} left={statusLeft} right={right} y={14.5} />
      ) : (
        <text className={isDown ? styles.failed : undefined} x={right} y={19} textAnchor="end">
          {truncateTextToWidth(status, right - statusLeft, font)}
        </text>
      )}
      {rows.map(({ field, name, lines }, index) => {
        const first = sum(rows.slice(0, index), (row) => row.lines.length)
        return (
          <g key={field.name} data-field={field.name}>
            <FieldTooltip field={field} />
            <text className={styles.code} x={padding} y={centerOfLine(first) + 4.5}>
              {name}
            </text>
            {field.isDurable && <DurableFieldIcon x={padding + measureCardText(name) + 10} y={centerOfLine(first)} />}
            {lines.map((valueLine, offset) => (
              <FieldValueText key={offset} field={field} line={valueLine} x={right} y={centerOfLine(first + offset)} />
            ))}
          </g>
        )
      })}
      {hasTimerRow && <TimerRow timers={timers} left={padding} right={right} y={centerOfLine(lineCount - 1) + 1} />}
    </g>
  )
}
