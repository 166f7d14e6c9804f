import { GripVertical } from 'lucide-react'
import { createContext, type MouseEvent, use } from 'react'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import styles from './MesosFigure.module.css'

export interface ResizeTarget {
  /** An agent, or the framework of the tasks. */
  readonly node: string
  readonly tasks?: readonly string[]
  /** The place in the figure that shows the size. */
  readonly box: PixelRect
}

/** Opens the buttons for a size. Undefined if the user may not change sizes. */
export const OpenSizePopupContext = createContext<((target: ResizeTarget) => void) | undefined>(undefined)

interface MesosHandleProps extends ResizeTarget {
  /** The `data-grip` of a task that can be dragged. */
  grip?: string | undefined
  isUnderlined?: boolean
}

const GRIP_SIZE = 14

/** Lies over a size, which a click edits, or over a task, which can also be dragged. The node's menu serves the keyboard. */
export function MesosHandle({ grip, isUnderlined, ...target }: MesosHandleProps) {
  const openSizePopup = use(OpenSizePopupContext)
  if (openSizePopup === undefined && grip === undefined) return null
  const { x, y, width, height } = target.box
  const handleClick = (event: MouseEvent) => {
    if (openSizePopup === undefined) return
    event.stopPropagation()
    openSizePopup(target)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users have the node's menu
    <g
      className={`${styles.handle} screen-only`}
      data-size-of={target.tasks?.[0] ?? target.node}
      data-grip={grip}
      onClick={handleClick}
    >
      <rect {...target.box} rx={8} />
      {isUnderlined && openSizePopup && (
        <path className={styles.underline} d={`M${x + 4} ${y + height - 3}h${width - 8}`} />
      )}
      {grip && <GripVertical x={x - GRIP_SIZE + 3} y={y + (height - GRIP_SIZE) / 2} size={GRIP_SIZE} />}
    </g>
  )
}
