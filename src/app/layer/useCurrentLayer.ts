import type { LabViews } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import type { LayerLens } from '../../store/layerLens.ts'
import { useView } from '../../store/view.ts'
import { useLabViews } from '../shell/labLoaders.ts'

export interface CurrentLayer {
  readonly lens: LayerLens
  /** The views of the layer's own lab. */
  readonly views: LabViews
}

/** Returns the layer that the user has opened, once its lab is loaded. */
export function useCurrentLayer(): CurrentLayer | undefined {
  const lens = useView((view) => view.lens)
  const views = useLabViews(LABS.find(({ id }) => id === lens?.lab))
  return lens && views && { lens, views }
}
