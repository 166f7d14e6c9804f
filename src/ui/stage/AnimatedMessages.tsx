import { type MouseEvent, type RefObject, useEffect, useRef } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import { clamp, createCrossMarkSvgPath, easeInOut, ORIGIN_POINT, type Point } from '../../scene/graphics/geometry.ts'
import {
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  messageRect,
  showsLostIconBeforeLabel,
} from '../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from '../../scene/graphics/travelPath.ts'
import type { StepAnimation } from '../../store/player/stepAnimation.ts'
import { getRunOfMainSession, useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { usePrefersReducedMotion } from '../hooks/usePrefersReducedMotion.ts'
import { useSimulatedTime } from '../hooks/useSimulatedTime.ts'
import { useAnimatedNumber, useStepAnimation } from '../hooks/useStepAnimation.ts'
import { LabeledBox } from '../marks/LabeledBox.tsx'
import { FeatureSlot } from '../slots.tsx'
import styles from './AnimatedMessages.module.css'
import { getArrowHeadUrl } from './SharedSvgDefs.tsx'

interface AnimatedMessagesProps {
  messages: readonly MessageDrawingModel<MessageTravelPath>[]
  /** Called when the user opens a message's menu. */
  onOpen(id: MessageId, at: Point): void
}

/**
 * Draws and animates the messages in flight. On every animation frame, each message's position is computed from the
 * animation's progress and written directly to the DOM, without a React render.
 */
export function AnimatedMessages({ messages, onOpen }: AnimatedMessagesProps) {
  useEffect(() => {
    // Otherwise the first label would load its font during an animation, and the whole page would be laid out again.
    document.fonts?.load('600 1em "JetBrains Mono"').catch(() => undefined)
  }, [])
  return (
    <g>
      {/* Draw all paths first, so that no path crosses the label of another message. */}
      {messages.map((message) => (
        // The key changes when the message is lost, so React creates a new path without the remaining route and the
        // arrowhead.
        <MessagePath key={`${keyOf(message)} ${message.tone === 'lost'}`} message={message} />
      ))}
      {messages.map((message) => (
        <MessageCapsule key={keyOf(message)} message={message} onOpen={onOpen} />
      ))}
    </g>
  )
}

const keyOf = ({ id, variant }: MessageDrawingModel<MessageTravelPath>) => `${id} ${variant}`

/**
 * The stroke width of a message's path, in figure units. `told` is the message that the narration describes, and
 * `next` is the one that arrives next.
 */
const PATH_WIDTH = { told: 3.5, next: 2.25, waiting: 1.5, lost: 2 } as const
/** The path of a data message is this many times thicker. */
const DATA_WIDTH_FACTOR = 1.7

/**
 * Draws a message's path: solid behind the message and dotted ahead of it. A lost message leaves a dashed path up to
 * the point where it was lost.
 */
function MessagePath({ message }: { message: MessageDrawingModel<MessageTravelPath> }) {
  const group = useRef<SVGGElement>(null)
  const tail = useRef<SVGPathElement>(null)
  const ahead = useRef<SVGPathElement>(null)
  const { curve, tone, small, isData, lostAtReceiver } = message
  useMessagePosition(message, group, (t) => {
    tail.current?.setAttribute('d', travelPathToSvg(curve, 0, lostAtReceiver ? 1 : t))
    ahead.current?.setAttribute('d', travelPathToSvg(curve, t, 1))
  })
  const width = PATH_WIDTH[tone] * (isData ? DATA_WIDTH_FACTOR : 1)
  const head = getArrowHeadUrl(tone === 'waiting' ? 'waiting' : 'message')
  return (
    <g
      ref={group}
      className={`${styles[tone]} ${small ? styles.small : ''}`}
      data-path-tone={tone}
      data-featured={message.isFeatured}
      data-variant={message.variant}
    >
      {message.hasCasing && (
        <path d={travelPathToSvg(curve, 0.05, 0.9)} fill="none" stroke="var(--paper)" strokeWidth={10} />
      )}
      <path ref={tail} className={styles.tail} strokeWidth={width} />
      <path
        ref={ahead}
        className={styles.ahead}
        strokeWidth={width}
        markerEnd={tone === 'lost' || small ? undefined : head}
      />
      {lostAtReceiver && (
        <path className={styles.cross} strokeWidth={2.5} d={createCrossMarkSvgPath(pointOnTravelPath(curve, 1), 6)} />
      )}
    </g>
  )
}

interface MessageCapsuleProps extends Omit<AnimatedMessagesProps, 'messages'> {
  message: MessageDrawingModel<MessageTravelPath>
}

function MessageCapsule({ message, onOpen }: MessageCapsuleProps) {
  const capsule = useRef<SVGGElement>(null)
  const hovered = useView((view) => view.hoveredMessage === message.id || view.markedMessages.has(message.id))
  const hoverMessage = useView((view) => view.hoverMessage)
  const { curve, tone, small } = message
  const label = showsLostIconBeforeLabel(message) ? `✕ ${message.label}` : message.label
  useMessagePosition(message, capsule, (t) => {
    const center = pointOnTravelPath(curve, t)
    capsule.current?.setAttribute('transform', `translate(${center.x} ${center.y})`)
  })
  const box = messageRect(message, 0, ORIGIN_POINT)
  const { x, y, width, height } = box
  const diamondWidth = message.hasDiamond && !small ? MESSAGE_LABEL_DIMENSIONS.diamond : 0
  const secondLine = small ? undefined : message.secondLine
  const line = MESSAGE_LABEL_DIMENSIONS.height
  const open = (event: MouseEvent) => {
    event.preventDefault()
    event.stopPropagation()
    onOpen(message.id, { x: event.clientX, y: event.clientY })
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach messages through the list beside the figure
    <g
      ref={capsule}
      className={`${styles.message} ${styles[tone]} ${small ? styles.small : ''} ${hovered ? styles.hovered : ''} ${secondLine ? styles.card : ''}`}
      data-message={message.id}
      data-tone={tone}
      data-small={small || undefined}
      data-delay={message.delay_ms}
      data-variant={message.variant}
      onClick={open}
      onContextMenu={open}
      onPointerEnter={() => hoverMessage(message.id)}
      onPointerLeave={() => hoverMessage(undefined)}
    >
      <rect
        className={styles.target}
        x={x - 6}
        y={small ? -12 : -22}
        width={width + 12}
        height={small ? 24 : 44}
        rx={small ? 12 : 22}
      />
      {message.isData && !small ? (
        <path className={styles.capsule} d={sheetPath(width, height)} />
      ) : (
        <rect className={styles.capsule} {...box} rx={secondLine ? 10 : height / 2} />
      )}
      {small ? (
        <title>{label}</title>
      ) : (
        <text
          className={styles.label}
          x={diamondWidth / 2}
          y={secondLine && -line / 2}
          fontSize={MESSAGE_LABEL_DIMENSIONS.fontSize}
          dy="0.34em"
        >
          {label}
        </text>
      )}
      {secondLine && (
        <LabeledBox
          box={{ x: x + 2, y: 0, width: width - 4, height: line - 2 }}
          radius={8}
          shape={{ fill: 'var(--chg-tint)', stroke: 'none' }}
          tone="strong"
          size={MESSAGE_LABEL_DIMENSIONS.fontSize - 1}
          weight={600}
          text={secondLine}
        />
      )}
      {diamondWidth > 0 && (
        <polygon
          points="-5,0 0,-5 5,0 0,5"
          transform={`translate(${x + diamondWidth} 0)`}
          fill={message.delay_ms ? 'var(--ink)' : 'var(--on-ink)'}
        />
      )}
      <FeatureSlot name="MessageBadge" message={message.id} x={x - 8} y={y} />
    </g>
  )
}

/**
 * Returns the SVG path of a rectangle with one corner cut off, like a sheet of paper, centered on the origin. Data
 * blocks have the same shape.
 */
function sheetPath(width: number, height: number): string {
  const cut = height / 3
  return `M${-width / 2} ${-height / 2}h${width - cut}l${cut} ${cut}v${height - cut}h${-width}z`
}

/**
 * Calls `draw` with a message's position on its path, in 0..1, during a step's animation and on the clock.
 *
 * @param group is hidden before the message is sent and after it is delivered.
 */
export function useMessagePosition(
  { id, rest }: Pick<MessageDrawingModel<MessageTravelPath>, 'id' | 'rest'>,
  group: RefObject<SVGGElement | null> | undefined,
  draw: (t: number) => void,
): void {
  const recording = useSession(({ opened }) => opened?.recording)
  useAnimatedNumber((animation) => positionOf(id, rest, animation), draw)
  const isMotionReduced = usePrefersReducedMotion()
  const drawn = useRef<number>(undefined)
  useSimulatedTime((now_us, isOnClock) => {
    const progress = isOnClock && !isMotionReduced ? progressOnClock(recording?.message(id), now_us) : undefined
    if (progress !== undefined || drawn.current !== undefined)
      draw(progress === undefined ? rest : passThroughRest(rest, progress))
    group?.current?.toggleAttribute('data-delivered', progress === 1)
    drawn.current = progress
  })
  useStepAnimation(({ phase, move }) => {
    group?.current?.toggleAttribute('data-unsent', phase === 'changing' && move?.departing.has(id) === true)
    group?.current?.toggleAttribute('data-arriving', move?.arriving.has(id) === true)
  })
}

function positionOf(id: MessageId, rest: number, { phase, progress, move }: StepAnimation): number {
  const start = move?.departing.has(id) ? 0 : rest
  const end = move?.arriving.has(id) ? 1 : rest
  if (phase === 'changing') return start
  const t = easeInOut(progress)
  if (end - start < 1) return start + (end - start) * t
  return passThroughRest(rest, t)
}

/** A whole journey passes the resting position after half of the time, which keeps the labels on one path apart. */
function passThroughRest(rest: number, t: number): number {
  const middle = clamp(rest, 0.15, 0.85)
  return (middle * t) / (middle * t + (1 - middle) * (1 - t))
}

/** Returns undefined for a message that does not travel: it is lost, or the figure shows it after its arrival. */
function progressOnClock(record: MessageRecord | undefined, now_us: Microseconds): number | undefined {
  const { cursor = 0 } = getRunOfMainSession() ?? {}
  if (record?.dueAt_us === undefined || record.endStep <= cursor) return undefined
  return clamp((now_us - record.sentAt_us) / Math.max(1, record.dueAt_us - record.sentAt_us), 0, 1)
}
