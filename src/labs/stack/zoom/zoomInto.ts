import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { setActiveLayer } from '../../../store/inside.ts'
import { LENSES } from './lenses.ts'

/** Opens a layer in its own lab, at the same step. */
export const zoomInto = (layer: StackLayer): void => setActiveLayer(LENSES.find(({ id }) => id === layer))
