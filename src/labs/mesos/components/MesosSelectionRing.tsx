import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import styles from './MesosFigure.module.css'

/** The second outline around the selected node, as in every lab. */
export function MesosSelectionRing({ box, zoom }: { box: PixelRect; zoom: number }) {
  const gap = 5 * zoom
  return <rect className={styles.halo} {...padRect(box, gap)} rx={8 * zoom + gap} />
}
