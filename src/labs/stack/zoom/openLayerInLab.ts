import { findById } from '../../../engine/text/collections.ts'
import type { CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { setVisibleStackLayer } from '../../../store/activeLayer.ts'
import { SINGLE_LAYER_VIEWS } from './lenses.ts'

/** Opens a layer in its own lab, at the same step. */
export const openLayerInLab = (layer: CombinedSystemsLayer): void =>
  setVisibleStackLayer(findById(SINGLE_LAYER_VIEWS, layer))
