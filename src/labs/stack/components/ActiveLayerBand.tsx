import type { StackLayer } from '../../../protocols/stack/layers.ts'
import type { StackLayout } from '../layout/stackLayout.ts'
import styles from './figure.module.css'

const OVERHANG = 8

/** Highlights the row of the layer in which the current step happens. */
export function ActiveLayerBand({ layer, plan }: { layer: StackLayer; plan: StackLayout }) {
  const { head, y, height, street } = plan.rows[layer]
  // The message line is in the middle of the space below the cells.
  const bottom = 2 * street - (y + height)
  return (
    <rect
      className={styles.activeLayer}
      x={-OVERHANG}
      y={head - 2}
      width={plan.width + 2 * OVERHANG}
      height={bottom - head + 2}
      rx={8}
      data-active-layer={layer}
    />
  )
}
