import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { setActiveProtocolLayer } from '../../../store/activeLayer.ts'
import { STACK_LAYER_LENSES } from './lenses.ts'

/** Opens a layer in its own lab, at the same step. */
export const openLayerInLab = (layer: StackLayer): void =>
  setActiveProtocolLayer(STACK_LAYER_LENSES.find(({ id }) => id === layer))
