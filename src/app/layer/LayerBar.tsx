import { ArrowLeft } from 'lucide-react'
import { useEffect } from 'react'
import { LABS } from '../../labs/registry.ts'
import { setActiveLayer } from '../../store/activeLayer.ts'
import type { LayerLens } from '../../store/layerLens.ts'
import { useView } from '../../store/view.ts'
import { loadLabViews } from '../shell/labLoaders.ts'
import styles from './LayerBar.module.css'

/**
 * A navigation bar that shows the current layer and links to the whole run and to the other layers at the same step.
 */
export function LayerBar({ lens, whole }: { lens: LayerLens; whole: string }) {
  const presenting = useView((view) => view.presenting)
  // Preload the other layers, or the whole run would flash during a switch. A load error is reported when the user
  // opens that layer.
  useEffect(() => {
    for (const lab of LABS) if (lens.all().some((item) => item.lab === lab.id)) loadLabViews(lab).catch(() => {})
  }, [lens])
  return (
    <nav className={`${styles.bar} ${presenting ? styles.presenting : ''}`} aria-label="Layers" data-layer-bar>
      <button
        type="button"
        className={styles.back}
        title="Return to the view of all layers at this step (Esc)"
        onClick={() => setActiveLayer(undefined)}
      >
        <ArrowLeft size="1.15em" aria-hidden="true" />
        Back to the {whole.toLowerCase()}
      </button>
      {lens.all().map((item) => (
        <button key={item.id} type="button" aria-current={item === lens} onClick={() => setActiveLayer(item)}>
          {item.title}
        </button>
      ))}
    </nav>
  )
}
