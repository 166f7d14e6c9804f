import type { LabViews } from '../../labs/lab.ts'
import { findLabById } from '../../labs/registry.ts'
import type { StackLayerView } from '../../store/layerLens.ts'
import { useView } from '../../store/view.ts'
import { useLabViews } from '../shell/labLoaders.ts'

export interface CurrentProtocolLayer {
  readonly lens: StackLayerView
  /** The views of the layer's own lab. */
  readonly views: LabViews
}

/** Returns the layer that the user has opened, once its lab is loaded. */
export function useCurrentProtocolLayer(): CurrentProtocolLayer | undefined {
  const lens = useView((view) => view.lens)
  const views = useLabViews(findLabById(lens?.lab))
  return lens && views && { lens, views }
}
