import { type KeyboardEvent, useCallback, useEffect, useRef } from 'react'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { findById } from '../../../engine/text/collections.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { measureTextWidth } from '../../../ui/dom/measureText.ts'
import { useMeasuredWidth } from '../../../ui/hooks/useElementSize.ts'
import { useFontsLoaded } from '../../../ui/hooks/useFontsLoaded.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { VERTICAL_ARROW_DIRECTIONS } from '../../../ui/verticalArrowKeys.ts'
import styles from './HistoryFigure.module.css'
import { HISTORY_ROW_DIMENSIONS, type HistoryOperationShape, type OperationHistoryShapes } from './historyShapes.ts'

/** The figure scrolls to keep the line of the current step at least this many pixels from its left and right edges. */
const SCROLL_MARGIN = 60
/** The distance from the top of a row to the middle of its bar. */
const BAR_MIDDLE = HISTORY_ROW_DIMENSIONS.bar + HISTORY_ROW_DIMENSIONS.barHeight / 2

interface OperationSelectionProps {
  selected: OperationId | undefined
  onSelect: (id: OperationId) => void
  /** Called with the operation that is hovered or focused. */
  onPoint?: (id: OperationId | undefined) => void
}

interface OperationHistoryFigureProps extends OperationSelectionProps {
  marks: OperationHistoryShapes
  /** The visible width, in pixels. It is 0 while the pane is hidden. */
  available: number
  /** The figure's name for screen readers. */
  label: string
}

/**
 * Draws a history of operations as bars, with one row per client. The Tab key focuses the figure as a whole. The up and
 * down keys move between operations, and Enter selects one.
 */
export function OperationHistoryFigure({ marks, available, label, ...selection }: OperationHistoryFigureProps) {
  const scroll = useRef<HTMLDivElement>(null)
  const { width, height, now, operations } = marks
  useEffect(() => {
    const box = scroll.current
    if (box === null || available === 0) return
    const [minScroll, maxScroll] = [now + SCROLL_MARGIN - box.clientWidth, now - SCROLL_MARGIN]
    if (box.scrollLeft < minScroll) box.scrollLeft = minScroll
    else if (box.scrollLeft > maxScroll) box.scrollLeft = maxScroll
    // A hidden pane cannot scroll, so the effect runs again when the pane gets a width.
  }, [now, available])
  // Scroll to the lane of the latest operation, which may be out of view if there are many clients. Do not scroll if
  // there is a violation, because the explanation above the figure must stay visible.
  const hasNoViolation = !operations.some(({ violates }) => violates)
  const row = operations.findLast(({ status }) => status !== 'future')?.y ?? 0
  useEffect(() => {
    if (scroll.current !== null && available > 0 && hasNoViolation) scrollRowIntoView(scroll.current, row)
  }, [row, available, hasNoViolation])
  const tabStop = findById(operations, selection.selected) ?? operations[0]
  return (
    <div className={styles.figure}>
      <svg className={styles.names} width={CLIENT_COLUMN_WIDTH} height={height} aria-hidden="true">
        {marks.lanes.map(({ name, y }) => (
          <FigureText
            key={name}
            x={CLIENT_COLUMN_WIDTH - 8}
            y={y + BAR_MIDDLE}
            text={truncateLabel(name, 9)}
            size={13.5}
            weight={500}
            anchor="end"
          />
        ))}
      </svg>
      <div ref={scroll} className={styles.scroll}>
        <svg
          width={width}
          height={height}
          role="group"
          aria-label={`${label}. Use the up and down arrow keys to move between operations, and Enter to show details.`}
          onKeyDown={(event) => handleKeyDown(event, operations, selection)}
        >
          {marks.lanes.slice(1).map(({ name, y }) => (
            <path key={name} {...paintLine('background')} d={`M0 ${y - 0.5}H${width}`} />
          ))}
          {operations.map((shape) => (
            <OperationBar key={shape.id} mark={shape} isStop={shape === tabStop} {...selection} />
          ))}
          <path className={styles.now} d={`M${now.toFixed(1)} 0V${height}`} />
          {operations.map(
            ({ id, point, y }) =>
              point && (
                <g
                  key={id}
                  transform={`translate(${point.x.toFixed(1)} ${y + BAR_MIDDLE})`}
                  pointerEvents="none"
                  letterSpacing={-0.5}
                >
                  <circle r={9} fill={TONES.strong.ink} />
                  <FigureText x={0} y={0} text={point.number} size={13} tone="inverse" weight={650} anchor="middle" />
                </g>
              ),
          )}
        </svg>
      </div>
    </div>
  )
}

/** Scrolls the pane, but not the page, until a row of the figure is visible. */
function scrollRowIntoView(figure: Element, y: number): void {
  let pane = figure.parentElement
  while (pane !== null && !/auto|scroll/.test(getComputedStyle(pane).overflowY)) pane = pane.parentElement
  if (pane === null) return
  const viewport = pane.getBoundingClientRect()
  const top = figure.getBoundingClientRect().top + y
  const below = top + HISTORY_ROW_DIMENSIONS.height - viewport.bottom
  if (below > 0) pane.scrollTop += below
  else if (top < viewport.top) pane.scrollTop += top - viewport.top
}

/** The width of the column of client names, in pixels. */
const CLIENT_COLUMN_WIDTH = 62
/** The font of the label above an operation's bar. */
const FONT = '600 13px "JetBrains Mono"'
const LABEL_PADDING = 10

/**
 * Attach the returned `box` ref to the figure's container. `available` is the width for the bars, and `widthOf`
 * measures a bar's label.
 */
export function useHistoryFigureWidths() {
  const [box, boxWidth] = useMeasuredWidth()
  const available = Math.max(0, boxWidth - CLIENT_COLUMN_WIDTH)
  const fontsReady = useFontsLoaded()
  const widthOf = useCallback((text: string) => measureTextWidth(text, FONT, fontsReady) + LABEL_PADDING, [fontsReady])
  return { box, available, widthOf }
}

interface OperationBarProps extends OperationSelectionProps {
  mark: HistoryOperationShape
  /** Whether the Tab key focuses this bar. */
  isStop: boolean
}

const VIOLATION_PAINT = { ...paintLine('failed', 1.75), fill: 'url(#hatch-fail)' }

function OperationBar({ mark, isStop, selected, onSelect, onPoint = () => {} }: OperationBarProps) {
  const { id, x1, x2, labelX, y, status, label, title, tailTo, violates, isNow, point } = mark
  const description = violates ? `${title}, part of the linearizability violation` : title
  const paint = violates
    ? VIOLATION_PAINT
    : paintShape(isNow ? 'changed' : status === 'future' ? 'faint' : 'plain', 1.75)
  return (
    <g
      role="button"
      tabIndex={isStop ? 0 : -1}
      aria-label={point ? `${description}, position ${point.number} in the linearization order` : description}
      aria-pressed={id === selected}
      className={styles.operation}
      data-operation={id}
      data-standing={status}
      data-violates={violates || undefined}
      data-now={isNow || undefined}
      data-order={point?.number}
      onClick={() => onSelect(id)}
      onPointerEnter={() => onPoint(id)}
      onPointerLeave={() => onPoint(undefined)}
      onFocus={() => onPoint(id)}
      onBlur={() => onPoint(undefined)}
    >
      <rect x={x1} y={y} width={Math.max(24, x2 - x1)} height={HISTORY_ROW_DIMENSIONS.height} fill="transparent" />
      <FigureText
        x={labelX + 1}
        y={y + HISTORY_ROW_DIMENSIONS.label}
        text={label}
        size={13}
        font="code"
        weight={600}
        tone={violates ? 'failed' : status === 'future' ? 'muted' : 'strong'}
      />
      {tailTo !== undefined && tailTo > x2 && (
        <path d={`M${x2.toFixed(1)} ${y + BAR_MIDDLE}H${tailTo.toFixed(1)}`} {...paint} strokeDasharray="2 4" />
      )}
      <path
        className={styles.bar}
        d={barPath(mark)}
        {...paint}
        strokeDasharray={status === 'unknown' ? '4 3' : undefined}
      />
    </g>
  )
}

const CORNER = 3

/** Returns the SVG path of a bar with rounded corners. The bar of a pending operation is open on the right. */
function barPath({ x1, x2, y: rowTop, status }: HistoryOperationShape): string {
  const [c, h, y] = [CORNER, HISTORY_ROW_DIMENSIONS.barHeight, rowTop + HISTORY_ROW_DIMENSIONS.bar]
  if (status === 'pending') return `M${x2} ${y}H${x1 + c}q${-c} 0 ${-c} ${c}V${y + h - c}q0 ${c} ${c} ${c}H${x2}`
  return `M${x1 + c} ${y}H${x2 - c}q${c} 0 ${c} ${c}V${y + h - c}q0 ${c} ${-c} ${c}H${x1 + c}q${-c} 0 ${-c} ${-c}V${y + c}q0 ${-c} ${c} ${-c}Z`
}

function handleKeyDown(
  event: KeyboardEvent<SVGSVGElement>,
  operations: readonly HistoryOperationShape[],
  { onSelect }: OperationSelectionProps,
): void {
  const focused = (event.target as Element).closest<SVGElement>('[data-operation]')
  const here = operations.findIndex(({ id }) => String(id) === focused?.dataset.operation)
  const move = VERTICAL_ARROW_DIRECTIONS[event.key] ?? 0
  if (move !== 0) {
    event.preventDefault()
    const next = operations.at((here + move) % operations.length)
    event.currentTarget.querySelector<SVGElement>(`[data-operation="${next?.id}"]`)?.focus()
  } else if ((event.key === 'Enter' || event.key === ' ') && here >= 0) {
    event.preventDefault()
    onSelect((operations[here] as HistoryOperationShape).id)
  }
}
