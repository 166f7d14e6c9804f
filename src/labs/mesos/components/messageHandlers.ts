import type { MouseEvent } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import styles from './MesosFigure.module.css'

export type MesosMessageOpener = (message: MessageId, at: Point) => void

/** The attributes of a shape that stands for a message, in place of the message's capsule. */
export function propsOfMesosMessageShape(message: MessageId, onOpen: MesosMessageOpener | undefined) {
  const open = (event: MouseEvent) => {
    event.preventDefault()
    onOpen?.(message, { x: event.clientX, y: event.clientY })
  }
  return { className: styles.clickable, 'data-message': message, onClick: open, onContextMenu: open }
}
