import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import type { MesosNodeAppearance } from '../layout/agentShapes.ts'
import styles from './MesosFigure.module.css'

/** The second outline around the selected node, as in every lab. */
export function MesosSelectionRing({ box, zoom }: { box: PixelRect; zoom: number }) {
  const gap = 5 * zoom
  return <rect className={styles.halo} {...padRect(box, gap)} rx={8 * zoom + gap} />
}

type MesosNodeFrameProps = MesosNodeAppearance & { box: PixelRect; zoom: number }

/** The border of a selectable box, which shows the node's status. */
export function MesosNodeFrame({ box, status, active, selected, zoom }: MesosNodeFrameProps) {
  const classes = `${styles.frame} ${styles[status]} ${active ? styles.active : ''} ${selected ? styles.selected : ''}`
  return (
    <>
      <rect className={classes} {...box} rx={8 * zoom} />
      {selected && <MesosSelectionRing box={box} zoom={zoom} />}
    </>
  )
}
