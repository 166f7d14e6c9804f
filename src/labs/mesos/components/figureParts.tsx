import { type ReactNode, useRef } from 'react'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { easeInOut, type PixelRect, type Point, padRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { useAnimatedNumber } from '../../../ui/hooks/useStepAnimation.ts'
import type { FigureCardStatus } from '../../../ui/marks/FigureCard.tsx'
import { FigureText, type FigureTextProps } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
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
export const PATH_AHEAD = { tone: 'message', width: 3, line: 'dotted' } as const

/** The frame of a card whose outline another shape draws. */
export const NO_FRAME = { fill: 'none', stroke: 'none', visibility: 'hidden' } as const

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

/** Returns the class that lets an agent's card, its band and its row in the master recede together. */
export const getFadingClassOfAgent = (agent?: AgentShape): string =>
  agent?.isPassedOver ? `${styles.faded} ${styles.passedOver}` : agent?.isFaded ? `${styles.faded}` : ''

type MesosNode = MesosNodeAppearance & Pick<AgentShape, 'isPassedOver'>

function getCardStatusOfNode({ status, active, isPassedOver }: MesosNode): FigureCardStatus {
  if (status !== 'member') return status === 'down' ? 'failed' : 'joining'
  return active ? 'active' : isPassedOver ? 'background' : 'plain'
}

/** Returns the props that make a card selectable and let its frame show the node's status. */
export const getCardPropsOfNode = (node: MesosNode) => ({
  status: getCardStatusOfNode(node),
  isSelected: node.selected,
  tooltip: node.name,
  'data-node': node.name,
  'data-standing': node.status,
})

/** A selectable node without a card. */
export function MesosBareNode({ node, box, children }: { node: MesosNode; box: PixelRect; children: ReactNode }) {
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
  during: 'changing' | false
  /** The place at which the move starts, relative to the place at which the shapes are drawn. */
  offset?: Point | undefined
  /** The factor by which the shapes are stretched along the x axis at the start of the move. */
  stretch?: number
  children: ReactNode
}

/** Moves shapes as a function of the step's progress. Between steps, they are where they were drawn. */
export function MesosMovingShapes({ during, offset = { x: 0, y: 0 }, stretch = 1, children }: MovingShapesProps) {
  const group = useRef<SVGGElement>(null)
  useAnimatedNumber(
    ({ phase, progress }) => (phase !== during ? 0 : 1 - easeInOut(progress)),
    (away) => {
      const transform = `translate(${offset.x * away} ${offset.y * away}) scale(${1 + (stretch - 1) * away} 1)`
      group.current?.setAttribute('transform', transform)
    },
  )
  return <g ref={group}>{children}</g>
}
