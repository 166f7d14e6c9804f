import { ZoomIn } from 'lucide-react'
import { use } from 'react'
import { STACK_LAYERS } from '../../../protocols/stack/layers.ts'
import type { Point } from '../../../scene/geometry.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import { CompareSideContext } from '../../../store/versus/side.ts'
import type { Plan } from '../drawing/plan.ts'
import { TITLES } from '../picture/places.ts'
import { zoomInto } from '../zoom/zoomInto.ts'
import styles from './figure.module.css'

/**
 * Shows the names of the layers. Each name opens that layer in its own lab, except in embedded and side-by-side runs.
 */
export function Heads({ plan: { rows, masterPlacement }, corner, zoom }: { plan: Plan; corner: Point; zoom: number }) {
  const leadsOn = use(CompareSideContext) === undefined && !isEmbedded
  return STACK_LAYERS.map((layer) => {
    const { head, height } = rows[layer]
    const top = head + { none: height / 2 - 12, above: -1, beside: height < 46 ? -1 : 2 }[masterPlacement]
    const style = {
      left: corner.x,
      top: corner.y + top * zoom,
      height: 24 * zoom,
      fontSize: { beside: 16, above: 14, none: 13 }[masterPlacement] * zoom,
    }
    const words = `Open the ${TITLES[layer]} layer in its own lab`
    return leadsOn ? (
      <button
        key={layer}
        type="button"
        className={styles.head}
        style={style}
        title={words}
        aria-label={words}
        data-zoom={layer}
        onClick={() => zoomInto(layer)}
      >
        {TITLES[layer]}
        <ZoomIn size="0.95em" aria-hidden="true" data-control />
      </button>
    ) : (
      <span key={layer} className={styles.head} style={style}>
        {TITLES[layer]}
      </span>
    )
  })
}
