import { type ReactNode, useRef } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  distance,
  easeInOut,
  type PixelRect,
  type Point,
  padRect,
  pointBeforeEndOfLine,
} from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import type { StepAnimationPhase } from '../../../store/player/stepAnimation.ts'
import { useAnimatedNumber } from '../../../ui/hooks/useStepAnimation.ts'
import { FigureText, type FigureTextProps } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { MESOS_ARROW } from '../layout/capsules.ts'
import type { AgentShape, MesosNodeAppearance } from '../layout/nodeShapes.ts'
import { type FrameworkStyle, getFrameworkColors } from '../model/frameworkStyle.ts'
import styles from './MesosFigure.module.css'

/** The style of the name of a node or of a task. */
export const MESOS_TITLE = { weight: 650, tone: 'strong' } as const

/** `--sunken` would be almost invisible in the dark theme. */
export const FREE_RESOURCE_FILL = 'color-mix(in oklab, var(--line-2) 30%, var(--paper))'

export const OFFER_PAINT = {
  ...paintShape('message', 1.25),
  stroke: 'color-mix(in oklab, var(--msg) 65%, var(--paper))',
}

/** The part of its path that a task has not traveled yet. */
export const PATH_AHEAD_PAINT = {
  ...paintLine('message', 3),
  strokeDasharray: '0.1 7',
  strokeLinecap: 'round',
} as const

interface MesosTaskChipProps {
  box: PixelRect
  label: string
  identity: FrameworkStyle
  isSolid: boolean | undefined
}

export function MesosTaskChip({ box, label, identity, isSolid }: MesosTaskChipProps) {
  const { ink, tint } = getFrameworkColors(identity)
  return (
    <LabeledBox
      box={box}
      radius={box.height * 0.36}
      shape={{ fill: isSolid ? ink : tint, stroke: 'none' }}
      text={label}
      size={box.height > 30 ? 15 : 13}
      weight={650}
      fill={isSolid ? 'var(--on-ink)' : ink}
    />
  )
}

interface HighlightedTextProps extends FigureTextProps {
  text: string
  size: number
  isHighlighted?: boolean
  padding?: number
}

/** A value that the sentence talks about has an amber background. */
export function MesosHighlightedText({ isHighlighted = true, padding = 3, ...label }: HighlightedTextProps) {
  const { x, y, text, size, anchor } = label
  const width = estimateTextWidth(text, size)
  const box = padRect({ x: anchor === 'end' ? x - width : x, y: y - size / 2, width, height: size }, padding)
  return (
    <>
      {isHighlighted && text && (
        <>
          <rect {...box} rx={3} fill="var(--chg-tint)" />
          <path d={`M${box.x} ${box.y + box.height}h${box.width}`} {...paintLine('changed', 2)} />
        </>
      )}
      <FigureText {...label} />
    </>
  )
}

export function MesosArrowhead({ base, tip, fill = 'var(--msg)' }: { base: Point; tip: Point; fill?: string }) {
  const [dx, dy] = [(tip.y - base.y) / 2, (base.x - tip.x) / 2]
  return <path fill={fill} d={`M${tip.x} ${tip.y}L${base.x + dx} ${base.y + dy}L${base.x - dx} ${base.y - dy}z`} />
}

export function MesosDottedArrow({ from, via = [], to }: { from: Point; via?: readonly Point[]; to: Point }) {
  const last = via.at(-1) ?? from
  const base = pointBeforeEndOfLine(last, to, Math.min(MESOS_ARROW.head, distance(to, last)))
  return (
    <>
      <path {...PATH_AHEAD_PAINT} d={travelPathToSvg({ corners: [from, ...via, base] })} />
      <MesosArrowhead base={base} tip={to} />
    </>
  )
}

/** Returns the class that lets an agent's card, its band and its row in the ticket recede together. */
export const getFadingClassOfAgent = (agent?: AgentShape): string =>
  agent?.isPassedOver ? `${styles.faded} ${styles.passedOver}` : agent?.isFaded ? `${styles.faded}` : ''

/** The border of a card shows its node's status. */
export const paintMesosCard = ({ status, active, isPassedOver }: MesosNodeCardProps['node']) => ({
  className: styles.frame,
  ...paintShape(
    status === 'down' ? 'failed' : active ? 'strong' : isPassedOver ? 'background' : 'faint',
    active ? 2 : 1,
  ),
  ...(status === 'joining' && { stroke: 'var(--join)', strokeDasharray: '5 4' }),
})

interface MesosNodeCardProps {
  node: MesosNodeAppearance & Pick<AgentShape, 'isPassedOver'>
  box: PixelRect
  /** The outline of the part of the master that is drawn as a ticket. */
  ticketPath?: string | undefined
  /** Whether the ticket replaces the whole card. */
  isAllTicket?: boolean
  className?: string
  children: ReactNode
}

/** A selectable card. */
export function MesosNodeCard({ node, box, ticketPath, isAllTicket, className = '', children }: MesosNodeCardProps) {
  const { name, status, active = false, selected } = node
  const rx = Math.min(12, box.height / 4)
  return (
    <g className={`${styles.clickable} ${className}`} data-node={name} data-standing={status}>
      <title>{name}</title>
      {!(ticketPath && isAllTicket) && (
        <rect {...box} rx={rx} {...paintMesosCard({ ...node, active: active && !ticketPath })} />
      )}
      {ticketPath && (
        <path className={styles.frame} d={ticketPath} {...OFFER_PAINT} fill="var(--paper)" strokeWidth={1.75} />
      )}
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
  offset?: Point | undefined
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
