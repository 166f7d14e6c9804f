import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import styles from './MesosFigure.module.css'

/** The second outline around the selected node, as in every lab. */
export function MesosSelectionRing({ box: { x, y, width, height }, zoom }: { box: PixelRect; zoom: number }) {
  const gap = 5 * zoom
  return (
    <rect
      className={styles.halo}
      x={x - gap}
      y={y - gap}
      width={width + 2 * gap}
      height={height + 2 * gap}
      rx={8 * zoom + gap}
    />
  )
}
