import { type PointerEvent, useState } from 'react'
import type { Point } from '../../scene/graphics/geometry.ts'
import styles from './InkLayer.module.css'

/** Shows a large dot under the mouse, the stylus or the finger. It leaves no ink. */
export function PointerSurface() {
  const [position, setPosition] = useState<Point>()
  const follow = ({ clientX, clientY }: PointerEvent) => setPosition({ x: clientX, y: clientY })
  return (
    <svg
      className={styles.pointer}
      aria-hidden="true"
      data-pointer-shown={position !== undefined}
      onPointerDown={follow}
      onPointerMove={follow}
      onPointerLeave={() => setPosition(undefined)}
      onContextMenu={(event) => event.preventDefault()}
    >
      {position && <circle cx={position.x} cy={position.y} r="0.8%" />}
    </svg>
  )
}
