import { type RefObject, useMemo, useRef } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { useView } from '../../store/view.ts'
import { type ElementSize, useElementSize } from '../hooks/useElementSize.ts'
import { useSelectedNode } from '../hooks/useSelectedNode.ts'
import { TABLE_VIEW_LAYER, type ToggleableFigureLayer } from './ViewMenu.tsx'
import { useFigureZoom } from './zoom/figureZoom.ts'

/** Everything that a lab needs to know about the stage to lay out its figure. */
export interface StageState<LayerName extends string = never> {
  /** Ref to the figure's container element. */
  readonly box: RefObject<HTMLDivElement | null>
  /** The size of the container, or undefined before the first layout. */
  readonly size: ElementSize | undefined
  /** The scale that the page asks for: 1 normally, and more in presenter mode. */
  readonly zoom: number
  readonly presenting: boolean
  /** The node that the user has selected. */
  readonly chosen: Address | undefined
  /** The node in the inspector: the user's selection, or else the first node of the current event. */
  readonly selected: Address | undefined
  /** The lab's entries in the View menu. */
  readonly layerOptions: readonly ToggleableFigureLayer[]
  /** Whether each layer is visible: the user's setting, or else the layer's default. */
  readonly layers: Readonly<Record<LayerName | 'table', boolean>>
}

/** Measures the stage and reads its view settings. Pass the result to `StageFigure`. */
export function useStage<LayerName extends string>(
  layerOptions: readonly ToggleableFigureLayer<LayerName>[],
): StageState<LayerName> {
  const box = useRef<HTMLDivElement>(null)
  const switches = useView((view) => view.layers)
  const layers = useMemo(
    () => Object.fromEntries([...layerOptions, TABLE_VIEW_LAYER].map(({ name, on }) => [name, switches[name] ?? on])),
    [layerOptions, switches],
  ) as StageState<LayerName>['layers']
  return {
    box,
    size: useElementSize(box),
    zoom: useFigureZoom(),
    presenting: useView((view) => view.presenting),
    chosen: useView((view) => view.selected),
    selected: useSelectedNode(),
    layerOptions,
    layers,
  }
}
