import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { goInside } from '../../../store/inside.ts'
import { LENSES } from './lenses.ts'

/** Opens a layer in its own lab, at the same step. */
export const zoomInto = (layer: StackLayer): void => goInside(LENSES.find(({ id }) => id === layer))
