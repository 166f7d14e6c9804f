import { cumsum, sum } from 'd3-array'
import { type MouseEvent, useLayoutEffect, useRef } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import {
  formatResourceAmount,
  formatResourcesWithoutBrackets,
  RESOURCE_UNITS,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, easeInOut, interpolatePoints, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import { currentStepAnimation, onStepAnimation, type StepAnimation } from '../../../store/player/stepAnimation.ts'
import { useView } from '../../../store/view.ts'
import { getOfferCardOutline } from '../layout/offerCardOutline.ts'
import type { OfferCardShape } from '../layout/offerCards.ts'
import styles from './AnimatedOfferCards.module.css'

/** The scale of an offer card when it leaves the master, and when it enters the framework. */
const MIN_SCALE = 0.25

interface OfferCardProps {
  mark: OfferCardShape
  zoom: number
  /** Called when the user opens the menu of an offer in flight. */
  onOpen(message: MessageId, at: Point): void
  /** Called when the user clicks an open offer to answer it. */
  onAnswer(framework: string): void
}

type AnimatedOfferCardsProps = Omit<OfferCardProps, 'mark'> & { tickets: readonly OfferCardShape[] }

/**
 * Draws the offers as cards. A card grows out of the master, waits next to it, and then moves to its framework. Its
 * position is computed from the progress of the step's animation.
 */
export function AnimatedOfferCards({ tickets, ...shared }: AnimatedOfferCardsProps) {
  return (
    <g>
      {tickets.map((ticket) => (
        <OfferCard key={ticket.id} mark={ticket} {...shared} />
      ))}
    </g>
  )
}

function OfferCard({ mark, zoom, onOpen, onAnswer }: OfferCardProps) {
  const sheet = useRef<SVGGElement>(null)
  const paths = useRef<SVGGElement>(null)
  const { message } = mark
  const hovered = useView((view) => message !== undefined && view.hoveredMessage === message)
  const hoverMessage = useView((view) => view.hoverMessage)

  useLayoutEffect(() => {
    const update = (motion: StepAnimation) => {
      const { at, scale } = getCardPosition(mark, motion)
      sheet.current?.setAttribute('transform', `translate(${at.x} ${at.y}) scale(${scale})`)
      paths.current?.setAttribute('opacity', scale === 1 ? '1' : '0')
    }
    update(currentStepAnimation())
    return onStepAnimation(update)
  }, [mark])

  const open = (event: MouseEvent) => {
    event.preventDefault()
    event.stopPropagation()
    if (message === undefined) onAnswer(mark.framework)
    else onOpen(message, { x: event.clientX, y: event.clientY })
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach messages through the list beside the figure
    <g
      className={`${styles.ticket} ${styles[mark.tone]} ${hovered ? styles.hovered : ''}`}
      data-ticket={mark.framework}
      data-message={message}
      data-tone={mark.tone}
      onClick={open}
      onContextMenu={open}
      onPointerEnter={() => message !== undefined && hoverMessage(message)}
      onPointerLeave={() => hoverMessage(undefined)}
    >
      <g ref={paths}>
        <CardPaths mark={mark} zoom={zoom} />
      </g>
      <g ref={sheet}>
        <CardBody mark={mark} zoom={zoom} />
      </g>
    </g>
  )
}

function titleOf({ framework, tone, thinks }: OfferCardShape): string {
  if (tone !== 'open') return `Offer to ${framework}`
  return thinks ? `${framework} is deciding` : `Answer for ${framework}`
}

/**
 * Draws a solid path from the master to the card and a dotted arrow on to the framework. An offer that has already
 * arrived has no arrowhead.
 */
function CardPaths({ mark: { box, start, end, tone }, zoom }: { mark: OfferCardShape; zoom: number }) {
  const left = { x: box.x, y: box.y + box.height / 2 }
  const controlOffset = (left.x - start.x) / 2
  const inset = 24 * zoom
  const top = { x: clamp(end.x, box.x + inset, box.x + box.width - inset), y: box.y - 2 * zoom }
  const foot = { x: end.x, y: end.y + 3 * zoom }
  const middle = (top.y + foot.y) / 2
  const head = tone === 'waiting' ? 'head-waiting' : 'head-message'
  return (
    <>
      <path
        className={styles.tail}
        strokeWidth={3 * zoom}
        d={`M${start.x} ${start.y}C${start.x + controlOffset} ${start.y} ${left.x - controlOffset} ${left.y} ${left.x} ${left.y}`}
      />
      {tone !== 'lost' && (
        <path
          className={styles.ahead}
          strokeWidth={3 * zoom}
          d={`M${top.x} ${top.y}C${top.x} ${middle} ${foot.x} ${middle} ${foot.x} ${foot.y}`}
          markerEnd={tone === 'open' ? undefined : `url(#${head})`}
        />
      )}
    </>
  )
}

/** Draws an offer card, centered on the origin. It looks like a ticket, with a dotted line between two notches. */
function CardBody({ mark, zoom }: { mark: OfferCardShape; zoom: number }) {
  const { width, height } = mark.box
  const [x, y] = [-width / 2, -height / 2]
  const title = titleOf(mark)
  const [notch, fold] = [8 * zoom, Math.min(34 * zoom, height * 0.32)]
  const kinds = resourceKindsOf(sumResources(mark.rows))
  const availableHeight = height - fold - 8 * zoom
  // Whether each agent's row is split into two lines. This is done if there are more than two kinds of resources and
  // the card is tall enough. Otherwise such a row gets smaller text.
  const isWrapped = kinds.length > 2 && mark.more === 0 && mark.rows.length * 40 * zoom <= availableHeight
  const groups = isWrapped ? [kinds.slice(0, 2), kinds.slice(2)] : [kinds]
  const lines = mark.rows.length * groups.length + (mark.more > 0 ? 1 : 0)
  const step = Math.min(24 * zoom, availableHeight / Math.max(1, lines))
  const text = clamp(step * 0.75, 12.5, 15 * zoom)
  const first = y + fold + (height - fold - lines * step) / 2 + step / 2
  const column = (share: number) => x + width * share
  const lineY = (row: number, line = 0) => first + (row * groups.length + line) * step
  const cells = groups.flatMap((group, line) => {
    const ends = columnEnds(group, mark.rows)
    return group.map((kind, index) => ({ kind, line, end: ends[index] as number }))
  })
  const characters = Math.max(0, ...mark.rows.map((row) => formatResourcesWithoutBrackets(row).length))
  const rowText = kinds.length > 2 && !isWrapped ? Math.max(12.5, Math.min(text, (1.1 * width) / characters)) : text
  return (
    <>
      <path
        className={styles.sheet}
        strokeWidth={2.5 * zoom}
        d={getOfferCardOutline({ x, y, width, height }, fold, notch, 6 * zoom)}
      />
      <line className={styles.fold} x1={x + notch + 4} x2={x + width - notch - 4} y1={y + fold} y2={y + fold} />
      <text className={styles.title} x={x + width / 2} y={y + fold / 2} dy="0.36em" fontSize={15 * zoom}>
        {truncateTextToWidth(mark.tone === 'lost' ? `✕ ${title}` : title, width - 12 * zoom, 15 * zoom)}
      </text>
      {mark.rows.map(({ agent, ...part }, i) => (
        <g key={agent} fontSize={rowText}>
          <text className={styles.agent} x={column(0.1)} y={lineY(i)} dy="0.35em">
            {truncateTextToWidth(agent, width * 0.5 - 3.6 * text, text)}
          </text>
          {cells.map(({ kind, line, end }) => (
            <text key={kind} className={styles.amount} x={column(0.28 + 0.64 * end)} y={lineY(i, line)} dy="0.35em">
              <tspan className={styles.number}>{resourceAmount(part, kind)}</tspan> {RESOURCE_UNITS[kind]}
            </text>
          ))}
        </g>
      ))}
      {mark.more > 0 && (
        <text className={styles.agent} x={column(0.1)} y={first + mark.rows.length * step} dy="0.35em" fontSize={text}>
          +{mark.more} agents
        </text>
      )}
    </>
  )
}

/**
 * Returns the right edge of each column of resource amounts, as a fraction of the total width. Each column's width is
 * proportional to its longest text.
 */
function columnEnds(kinds: readonly ResourceKind[], rows: readonly Resources[]): number[] {
  const widths = kinds.map((kind) =>
    Math.max(...rows.map((part) => estimateTextWidth(formatResourceAmount(kind, resourceAmount(part, kind)), 15))),
  )
  const all = sum(widths)
  return Array.from(cumsum(widths), (end) => end / all)
}

function getCardPosition(
  { box, start, end, arrives, sentNow, stays }: OfferCardShape,
  { phase, progress }: StepAnimation,
): { at: Point; scale: number } {
  const rest = rectCenter(box)
  const t = easeInOut(progress)
  if (phase === 'landing' && arrives && !stays)
    return { at: interpolatePoints(rest, end, t), scale: 1 + (MIN_SCALE - 1) * t }
  if (phase === 'changing' && sentNow) return { at: start, scale: MIN_SCALE }
  if (phase === 'settingOut' && sentNow)
    return { at: interpolatePoints(start, rest, t), scale: MIN_SCALE + (1 - MIN_SCALE) * t }
  return { at: rest, scale: 1 }
}
