import { type ReactNode, useRef } from 'react'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import {
  distance,
  easeInOut,
  type PixelRect,
  type Point,
  padRect,
  pointBeforeEndOfLine,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import type { StepAnimationPhase } from '../../../store/player/stepAnimation.ts'
import { useAnimatedNumber } from '../../../ui/hooks/useStepAnimation.ts'
import type { AgentShape, MesosNodeAppearance } from '../layout/agentShapes.ts'
import { MESOS_ARROW } from '../layout/capsules.ts'
import { type FrameworkStyle, getFrameworkColors } from '../model/frameworkStyle.ts'
import styles from './MesosFigure.module.css'

/** Returns the first version of a text that fits into `width`, or an empty text. */
export const pickTextThatFits = (versions: readonly string[], width: number, size: number): string =>
  versions.find((text) => estimateTextWidth(text, size) <= width) ?? ''

interface MesosLabelProps extends Point {
  /** A single text is truncated to `width`. Of several versions, the first that fits is drawn. */
  text: string | readonly string[]
  width?: number
  size?: number
  weight?: number
  fill?: string
  anchor?: 'start' | 'middle' | 'end'
  /** Whether the text before the first colon is bold. */
  hasBoldPrefix?: boolean
}

/** A line of text. `y` is its vertical center. */
export function MesosLabel({
  x,
  y,
  text,
  width = Infinity,
  size = 14,
  weight = 450,
  fill = 'var(--ink-2)',
  anchor,
  hasBoldPrefix,
}: MesosLabelProps) {
  const shown = typeof text === 'string' ? truncateTextToWidth(text, width, size) : pickTextThatFits(text, width, size)
  if (shown === '') return null
  const prefixLength = hasBoldPrefix ? shown.indexOf(':') + 1 : 0
  return (
    <text
      className={styles.label}
      x={x}
      y={y + 0.355 * size}
      fontSize={size}
      fontWeight={weight}
      fill={fill}
      textAnchor={anchor}
    >
      {prefixLength > 0 && <tspan fontWeight={650}>{shown.slice(0, prefixLength)}</tspan>}
      {shown.slice(prefixLength)}
    </text>
  )
}

/** The name of a node or of a task. */
export const MesosTitle = (props: MesosLabelProps) => <MesosLabel size={17} weight={650} fill="var(--ink)" {...props} />

export const widthOfMesosTaskChip = (label: string): number => Math.max(34, estimateTextWidth(label, 13) + 14)

interface MesosTaskChipProps {
  box: PixelRect
  label: string
  identity: FrameworkStyle
  isSolid: boolean | undefined
}

export function MesosTaskChip({ box, label, identity, isSolid }: MesosTaskChipProps) {
  const { ink, tint } = getFrameworkColors(identity)
  return (
    <>
      <rect {...box} rx={box.height * 0.36} fill={isSolid ? ink : tint} />
      <MesosTitle
        {...rectCenter(box)}
        text={label}
        size={box.height > 30 ? 15 : 13}
        fill={isSolid ? 'var(--on-ink)' : ink}
        anchor="middle"
      />
    </>
  )
}

/** The amber background of a value that the sentence talks about. */
export function MesosHighlight({ x, y, width, height }: PixelRect) {
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={3} fill="var(--chg-tint)" />
      <rect x={x} y={y + height - 2} width={width} height={2} fill="var(--chg-line)" />
    </>
  )
}

export function MesosArrowhead({ base, tip, fill = 'var(--msg)' }: { base: Point; tip: Point; fill?: string }) {
  const [dx, dy] = [(tip.y - base.y) / 2, (base.x - tip.x) / 2]
  return <path fill={fill} d={`M${tip.x} ${tip.y}L${base.x + dx} ${base.y + dy}L${base.x - dx} ${base.y - dy}z`} />
}

/** The path that a task has not traveled yet. */
export function MesosDottedArrow({ from, via = [], to }: { from: Point; via?: readonly Point[]; to: Point }) {
  const last = via.at(-1) ?? from
  const base = pointBeforeEndOfLine(last, to, Math.min(MESOS_ARROW.head, distance(to, last)))
  return (
    <>
      <path className={styles.ahead} d={travelPathToSvg({ corners: [from, ...via, base] })} />
      <MesosArrowhead base={base} tip={to} />
    </>
  )
}

/** Returns the class that lets an agent's card, its band and its row in the ticket recede together. */
export const getFadingClassOfAgent = (agent?: AgentShape): string =>
  agent?.isPassedOver ? `${styles.faded} ${styles.passedOver}` : agent?.isFaded ? `${styles.faded}` : ''

interface MesosNodeCardProps {
  node: MesosNodeAppearance
  box: PixelRect
  /** The outline of the part of the master that is drawn as a ticket. */
  ticketPath?: string | undefined
  /** Whether the ticket replaces the whole card. */
  isAllTicket?: boolean
  className?: string
  children: ReactNode
}

/** A selectable card, whose border shows the node's status. */
export function MesosNodeCard({ node, box, ticketPath, isAllTicket, className = '', children }: MesosNodeCardProps) {
  const { name, status, active, selected } = node
  const rx = Math.min(12, box.height / 4)
  return (
    <g className={`${styles.clickable} ${className}`} data-node={name} data-standing={status}>
      <title>{name}</title>
      {!(ticketPath && isAllTicket) && (
        <rect
          className={`${styles.frame} ${styles[status] ?? ''} ${active && !ticketPath ? styles.active : ''}`}
          {...box}
          rx={rx}
        />
      )}
      {ticketPath && <path className={`${styles.frame} ${styles.ticket}`} d={ticketPath} />}
      {selected && <rect className={styles.halo} {...padRect(box, 4)} rx={rx + 4} />}
      {children}
    </g>
  )
}

/** A selectable node without a card. */
export function MesosBareNode({ node, box, children }: Pick<MesosNodeCardProps, 'node' | 'box' | 'children'>) {
  return (
    <g className={styles.clickable} data-node={node.name} data-standing={node.status}>
      <title>{node.name}</title>
      <rect
        {...box}
        data-card-of={node.name}
        rx={6}
        fill={node.status === 'down' ? 'var(--fail-tint)' : 'transparent'}
      />
      {node.selected && <rect {...box} rx={6} className={styles.halo} />}
      {children}
    </g>
  )
}

interface MovingShapesProps {
  /** The phase in which the shapes move, or false if they hold still. */
  during: Exclude<StepAnimationPhase, 'rest'> | false
  /** The other end of the move: the destination in the phase `landing`, and otherwise the origin. */
  offset?: Point
  /** The factor by which the shapes are stretched along the x axis at the other end of the move. */
  stretch?: number
  children: ReactNode
}

/** Moves shapes as a function of the step's progress. Between steps, they are where they were drawn. */
export function MesosMovingShapes({ during, offset = { x: 0, y: 0 }, stretch = 1, children }: MovingShapesProps) {
  const group = useRef<SVGGElement>(null)
  useAnimatedNumber(
    ({ phase, progress }) =>
      phase !== during ? 0 : phase === 'landing' ? easeInOut(progress) : 1 - easeInOut(progress),
    (away) => {
      const transform = `translate(${offset.x * away} ${offset.y * away}) scale(${1 + (stretch - 1) * away} 1)`
      group.current?.setAttribute('transform', transform)
    },
  )
  // The shared styles hide a sent message until it sets out.
  return (
    <g ref={group} data-sent-now={during === 'settingOut'}>
      {children}
    </g>
  )
}
