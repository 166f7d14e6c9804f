import { ArrowLeft } from 'lucide-react'
import { useEffect, useMemo } from 'react'
import type { Lab, LabViews } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { setVisibleStackLayer } from '../../store/activeLayer.ts'
import type { StackLayerView } from '../../store/layerLens.ts'
import { useIsPresenting } from '../../store/view.ts'
import { LabRunPage } from '../run-page/LabRunPage.tsx'
import { loadLabViews } from '../shell/labLoaders.ts'
import { createProtocolLayerViews } from './createLayerViews.tsx'
import styles from './LayerBar.module.css'
import { ProtocolLayerProvider } from './ProtocolLayerProvider.tsx'
import type { CurrentProtocolLayer } from './useCurrentProtocolLayer.ts'

interface ProtocolLayerPageProps {
  lab: Lab
  views: LabViews
  layer: CurrentProtocolLayer
}

/**
 * Shows one layer of a run that combines several systems, such as its Mesos layer. The layer is drawn by the components
 * of its own lab. The `lab` and `views` props belong to the combined run.
 */
export function ProtocolLayerPage({ lab, views: whole, layer }: ProtocolLayerPageProps) {
  const { lens, views: own } = layer
  const { views, WholeRunScope: Whole } = useMemo(() => createProtocolLayerViews(lens, own, whole), [lens, own, whole])
  // The button that opened this layer was unmounted, so move the focus to the page. When the user leaves the layer,
  // focus that button again.
  useEffect(() => {
    focusIfLost('main')
    // Wait one frame, because the figure renders only after it has been measured.
    return () => void requestAnimationFrame(() => focusIfLost(`[data-zoom="${lens.id}"]`))
  }, [lens])
  return (
    <ProtocolLayerProvider lens={lens}>
      <LabRunPage key={lens.id} lab={{ id: lens.lab, title: lens.title }} views={views} WholeRunScope={Whole}>
        <LayerBar lens={lens} whole={lab.title} />
      </LabRunPage>
    </ProtocolLayerProvider>
  )
}

function focusIfLost(selector: string): void {
  if (document.activeElement === document.body)
    document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
}

/**
 * A navigation bar that shows the current layer and links to the whole run and to the other layers at the same step.
 */
function LayerBar({ lens, whole }: { lens: StackLayerView; whole: string }) {
  const presenting = useIsPresenting()
  // Preload the labs of the other layers. Otherwise the view of all layers would appear briefly when the user switches
  // layers. A load error is ignored here and reported when the user opens that layer.
  useEffect(() => {
    for (const lab of LABS) if (lens.all().some((item) => item.lab === lab.id)) loadLabViews(lab).catch(() => {})
  }, [lens])
  return (
    <nav className={`${styles.bar} ${presenting ? styles.presenting : ''}`} aria-label="Layers" data-layer-bar>
      <button
        type="button"
        className={styles.back}
        title="Return to the view of all layers at this step (Esc)"
        onClick={() => setVisibleStackLayer(undefined)}
      >
        <ArrowLeft size="1.15em" />
        Back to the {whole.toLowerCase()}
      </button>
      {lens.all().map((item) => (
        <button key={item.id} type="button" aria-current={item === lens} onClick={() => setVisibleStackLayer(item)}>
          {item.title}
        </button>
      ))}
    </nav>
  )
}
