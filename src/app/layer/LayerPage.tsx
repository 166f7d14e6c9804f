import { ArrowLeft } from 'lucide-react'
import { useEffect, useMemo } from 'react'
import type { Lab, LabViews } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { setActiveLayer } from '../../store/activeLayer.ts'
import type { LayerLens } from '../../store/layerLens.ts'
import { useView } from '../../store/view.ts'
import { LabRunPage } from '../run-page/LabRunPage.tsx'
import { loadLabViews } from '../shell/labLoaders.ts'
import { createLayerViews } from './createLayerViews.tsx'
import styles from './LayerBar.module.css'
import { LayerProvider } from './LayerProvider.tsx'
import type { CurrentLayer } from './useCurrentLayer.ts'

/** Shows one layer of a run with the views of that layer's lab. The `lab` and `views` props belong to the whole run. */
export function LayerPage({ lab, views: whole, layer }: { lab: Lab; views: LabViews; layer: CurrentLayer }) {
  const { lens, views: own } = layer
  const { views, WholeRunScope: Whole } = useMemo(() => createLayerViews(lens, own, whole), [lens, own, whole])
  // The button that opened this layer was unmounted, so focus the page. On return, focus that button again.
  useEffect(() => {
    focusIfLost('main')
    // Wait one frame, because the figure renders only after it has been measured.
    return () => void requestAnimationFrame(() => focusIfLost(`[data-zoom="${lens.id}"]`))
  }, [lens])
  return (
    <LayerProvider lens={lens}>
      <LabRunPage key={lens.id} lab={{ id: lens.lab, title: lens.title }} views={views} WholeRunScope={Whole}>
        <LayerBar lens={lens} whole={lab.title} />
      </LabRunPage>
    </LayerProvider>
  )
}

function focusIfLost(selector: string): void {
  if (document.activeElement === document.body)
    document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
}

/**
 * A navigation bar that shows the current layer and links to the whole run and to the other layers at the same step.
 */
function LayerBar({ lens, whole }: { lens: LayerLens; whole: string }) {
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
