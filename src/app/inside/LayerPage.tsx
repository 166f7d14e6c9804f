import { useEffect, useMemo } from 'react'
import type { Lab, LabViews } from '../../labs/lab.ts'
import { LabPage } from '../LabPage.tsx'
import { LayerBar } from './LayerBar.tsx'
import { layerViews } from './layerViews.tsx'
import { Through } from './Through.tsx'
import type { ShownLayer } from './useLayer.ts'

/** Shows one layer of a run with the views of that layer's lab. The `lab` and `views` props belong to the whole run. */
export function LayerPage({ lab, views: whole, layer }: { lab: Lab; views: LabViews; layer: ShownLayer }) {
  const { lens, views: own } = layer
  const { views, WholeRunScope: Whole } = useMemo(() => layerViews(lens, own, whole), [lens, own, whole])
  // The button that opened this layer was unmounted, so focus the page. On return, focus that button again.
  useEffect(() => {
    takeFocus('main')
    // Wait one frame, because the figure renders only after it has been measured.
    return () => void requestAnimationFrame(() => takeFocus(`[data-zoom="${lens.id}"]`))
  }, [lens])
  return (
    <Through lens={lens}>
      <LabPage key={lens.id} lab={{ id: lens.lab, title: lens.title }} views={views} WholeRunScope={Whole}>
        <LayerBar lens={lens} whole={lab.title} />
      </LabPage>
    </Through>
  )
}

function takeFocus(selector: string): void {
  if (document.activeElement === document.body)
    document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true })
}
