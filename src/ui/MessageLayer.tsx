import { type MouseEvent, useCallback, useLayoutEffect, useRef } from 'react'
import type { MessageId } from '../engine/kernel/instruction.ts'
import { type Curve, easeTravel } from '../scene/geometry.ts'
import type { MessageLook } from '../scene/messages.ts'
import { crossPath } from '../scene/spaceTime.ts'
import { type Way, wayPath, wayPoint } from '../scene/way.ts'
import { useAsked } from '../store/futures/asked.ts'
import { currentMotion, type Motion, onMotion } from '../store/motion.ts'
import { useView } from '../store/view.ts'
import { OrderNumber } from './futures/OrderNumber.tsx'
import styles from './MessageLayer.module.css'

/** A message on its way, as any lab draws it. */
export interface DrawnMessage<W extends Way = Curve> extends MessageLook {
  readonly id: MessageId
  readonly label: string
  readonly curve: W
  /** Where on the curve it rests between steps, 0..1. */
  readonly rest: number
  readonly width: number
  /** Words in it that the user can follow. */
  readonly words?: readonly string[]
  /** Routine, or one of very many: a dot without its label. */
  readonly small?: boolean
  /** It brings data, and no mere order: its capsule is a sheet, its way is broad. */
  readonly isData?: boolean
}

/**
 * The messages in flight. It is the one writer of what moves within a step: where a capsule stands is a
 * function of the motion's progress, written once a frame outside React.
 */
export function MessageLayer({
  messages,
  zoom,
  onOpen,
}: {
  messages: readonly DrawnMessage<Way>[]
  zoom: number
  /** The user asks what can be done to a message. */
  onOpen(id: MessageId, at: { x: number; y: number }): void
}) {
  return (
    <g>
      {/* All lines first: none crosses the words of another message. */}
      {messages.map((message) => (
        // What is left of a lost message is another line: no way on, no head.
        <Line key={`${message.id} ${message.tone === 'lost'}`} message={message} zoom={zoom} />
      ))}
      {messages.map((message) => (
        <Capsule key={message.id} message={message} zoom={zoom} onOpen={onOpen} />
      ))}
    </g>
  )
}

/** Writes what depends on where the message is, now and whenever it moves. */
function useMoving(message: DrawnMessage<Way>, write: (t: number) => void): void {
  useLayoutEffect(() => {
    const place = (motion: Motion) => write(positionOf(message, motion))
    place(currentMotion())
    return onMotion(place)
  }, [message, write])
}

/** How thick the way of a message is, before zoom. */
const WIDTH = { told: 3.5, next: 2.25, waiting: 1.5, lost: 2 } as const
/** That of data is so many times as thick. */
const BROAD = 1.7

/** Its way: solid behind it, dotted ahead. A lost one left dashes, as far as it came. */
function Line({ message, zoom }: { message: DrawnMessage<Way>; zoom: number }) {
  const tail = useRef<SVGPathElement>(null)
  const ahead = useRef<SVGPathElement>(null)
  const { curve, tone, small, isData, lostAtReceiver } = message
  useMoving(
    message,
    useCallback(
      (t) => {
        tail.current?.setAttribute('d', wayPath(curve, 0, lostAtReceiver ? 1 : t))
        ahead.current?.setAttribute('d', wayPath(curve, t, 1))
      },
      [curve, lostAtReceiver],
    ),
  )
  const width = WIDTH[tone] * zoom * (isData ? BROAD : 1)
  const head = tone === 'waiting' ? 'head-waiting' : 'head-message'
  return (
    <g className={`${styles[tone]} ${small ? styles.small : ''}`} data-sent-now={message.sentNow}>
      <path ref={tail} className={styles.tail} strokeWidth={width} />
      <path
        ref={ahead}
        className={styles.ahead}
        strokeWidth={width}
        markerEnd={tone === 'lost' || small ? undefined : `url(#${head})`}
      />
      {lostAtReceiver && (
        <path className={styles.cross} strokeWidth={2.5 * zoom} d={crossPath(wayPoint(curve, 1), 6 * zoom)} />
      )}
    </g>
  )
}

/** Width of the cross before the label of a lost message, before zoom. */
const CROSS = 18

function Capsule({
  message,
  zoom,
  onOpen,
}: {
  message: DrawnMessage<Way>
  zoom: number
  onOpen(id: MessageId, at: { x: number; y: number }): void
}) {
  const capsule = useRef<SVGGElement>(null)
  const hovered = useView((view) => view.hoveredMessage === message.id || view.markedMessages.has(message.id))
  const hoverMessage = useView((view) => view.hoverMessage)
  const place = useAsked(({ order }) => order.indexOf(message.id))
  const { curve, tone, small } = message
  // One that came as far as its receiver has its cross there.
  const crossed = tone === 'lost' && !message.lostAtReceiver
  const label = crossed ? `✕ ${message.label}` : message.label
  useMoving(
    message,
    useCallback(
      (t) => {
        const { x, y } = wayPoint(curve, t)
        capsule.current?.setAttribute('transform', `translate(${x} ${y})`)
      },
      [curve],
    ),
  )
  const height = (small ? 11 : 28) * zoom
  const width = small ? height : message.width + (crossed ? CROSS * zoom : 0)
  const open = (event: MouseEvent) => {
    event.preventDefault()
    event.stopPropagation()
    onOpen(message.id, { x: event.clientX, y: event.clientY })
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach messages through the list beside the figure
    <g
      ref={capsule}
      className={`${styles.message} ${styles[tone]} ${small ? styles.small : ''} ${hovered ? styles.hovered : ''}`}
      data-message={message.id}
      data-tone={tone}
      data-sent-now={message.sentNow}
      onClick={open}
      onContextMenu={open}
      onPointerEnter={() => hoverMessage(message.id)}
      onPointerLeave={() => hoverMessage(undefined)}
    >
      <rect
        className={styles.target}
        x={-width / 2 - 6}
        y={small ? -12 : -22}
        width={width + 12}
        height={small ? 24 : 44}
        rx={small ? 12 : 22}
      />
      {message.isData && !small ? (
        <path className={styles.capsule} d={sheetPath(width, height)} />
      ) : (
        <rect className={styles.capsule} x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      )}
      {small ? (
        <title>{label}</title>
      ) : (
        <text className={styles.label} fontSize={15 * zoom} dy="0.34em">
          {label}
        </text>
      )}
      {place >= 0 && <OrderNumber x={-width / 2 - 8 * zoom} y={-height / 2} number={place + 1} zoom={zoom} />}
    </g>
  )
}

/** A sheet with a cut corner around the origin, as a block is drawn. */
function sheetPath(width: number, height: number): string {
  const cut = height / 3
  return `M${-width / 2} ${-height / 2}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`
}

function positionOf({ rest, arrives, sentNow }: DrawnMessage<Way>, { phase, progress }: Motion): number {
  if (phase === 'landing' && arrives) return rest + (1 - rest) * easeTravel(progress)
  if (phase === 'changing' && sentNow) return 0
  if (phase === 'settingOut' && sentNow) return rest * easeTravel(progress)
  return rest
}
