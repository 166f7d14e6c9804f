import type { WholeStackLayer } from '../../../protocols/stack/layers.ts'
import { setActiveProtocolLayer } from '../../../store/activeLayer.ts'
import { SINGLE_LAYER_VIEWS } from './lenses.ts'

/** Opens a layer in its own lab, at the same step. */
export const openLayerInLab = (layer: WholeStackLayer): void =>
  setActiveProtocolLayer(SINGLE_LAYER_VIEWS.find(({ id }) => id === layer))
