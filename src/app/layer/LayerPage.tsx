import { useEffect, useMemo } from 'react'
import type { Lab, LabViews } from '../../labs/lab.ts'
import { LabRunPage } from '../run-page/LabRunPage.tsx'
import { createLayerViews } from './createLayerViews.tsx'
import { LayerBar } from './LayerBar.tsx'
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
