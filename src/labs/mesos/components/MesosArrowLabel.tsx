import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { MesosLabel, MesosTitle } from './figureParts.tsx'
import styles from './MesosFigure.module.css'

const BADGE = { radius: 10, width: 25 } as const

export const widthOfMesosArrowLabel = (text: string, number: number | undefined): number =>
  estimateTextWidth(text, 14, 'code') + (number ? BADGE.width : 0)

interface MesosArrowLabelProps extends Point {
  text: string
  /** The position in the sequence of offer, reply and launch. */
  number: number | undefined
  /** Whether the arrow belongs to the current step. An earlier arrow is gray. */
  isCurrent: boolean
}

/** Names the message of an arrow. The label is centered on the point. */
export function MesosArrowLabel({ x, y, text, number, isCurrent }: MesosArrowLabelProps) {
  const left = x - widthOfMesosArrowLabel(text, number) / 2
  const fill = isCurrent ? 'var(--msg-ink)' : 'var(--ink-3)'
  return (
    <>
      {number && (
        <>
          <circle cx={left + BADGE.radius} cy={y} r={BADGE.radius} fill={fill} />
          <MesosTitle x={left + BADGE.radius} y={y} text={`${number}`} size={13} fill="var(--paper)" anchor="middle" />
        </>
      )}
      <g className={styles.call}>
        <MesosLabel
          x={left + (number ? BADGE.width : 0)}
          y={y}
          text={text}
          weight={isCurrent ? 600 : 450}
          fill={fill}
        />
      </g>
    </>
  )
}
