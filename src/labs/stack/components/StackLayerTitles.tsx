import { ZoomIn } from 'lucide-react'
import { use } from 'react'
import { STACK_LAYERS } from '../../../protocols/stack/layers.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { ComparedRunNameContext } from '../../../store/compareSide.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import type { StackLayout } from '../layout/stackLayout.ts'
import { STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import { openLayerInLab } from '../zoom/openLayerInLab.ts'
import styles from './figure.module.css'

interface StackLayerTitlesProps {
  plan: StackLayout
  corner: Point
  zoom: number
}

/**
 * Shows the names of the layers. Each name opens that layer in its own lab, except in embedded and side-by-side runs.
 */
export function StackLayerTitles({ plan: { rows, masterPlacement }, corner, zoom }: StackLayerTitlesProps) {
  const isClickable = use(ComparedRunNameContext) === undefined && !isEmbedded
  return STACK_LAYERS.map((layer) => {
    const { head, height } = rows[layer]
    const top = head + { none: height / 2 - 12, above: -1, beside: height < 46 ? -1 : 2 }[masterPlacement]
    const style = {
      left: corner.x,
      top: corner.y + top * zoom,
      height: 24 * zoom,
      fontSize: { beside: 16, above: 14, none: 13 }[masterPlacement] * zoom,
    }
    const description = `Open the ${STACK_LAYER_TITLES[layer]} layer in its own lab`
    return isClickable ? (
      <button
        key={layer}
        type="button"
        className={styles.head}
        style={style}
        title={description}
        aria-label={description}
        data-zoom={layer}
        onClick={() => openLayerInLab(layer)}
      >
        {STACK_LAYER_TITLES[layer]}
        <ZoomIn size="0.95em" aria-hidden="true" data-control />
      </button>
    ) : (
      <span key={layer} className={styles.head} style={style}>
        {STACK_LAYER_TITLES[layer]}
      </span>
    )
  })
}
