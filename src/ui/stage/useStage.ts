import { type RefObject, useMemo, useRef } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { FigureArea } from '../../scene/graphics/figureSpace.ts'
import { useChosenNode, useView } from '../../store/view.ts'
import { type ElementSize, useElementSize } from '../hooks/useElementSize.ts'
import { useSelectedNode } from '../hooks/useSelectedNode.ts'
import { type FigureToggle, TABLE_VIEW_TOGGLE } from './figureViews.tsx'
import { useFigureArea } from './zoom/figureZoom.ts'

/** Everything that a lab needs to know about the stage (the area that holds the figure) to lay out its figure. */
export interface StageState<ToggleName extends string = never> {
  /** Ref to the figure's container element. */
  readonly box: RefObject<HTMLDivElement | null>
  /** The size of the container, or undefined before the first layout. */
  readonly size: ElementSize | undefined
  readonly area: FigureArea
  /** The node that the user has selected. */
  readonly chosen: Address | undefined
  /** The node in the inspector: the user's selection, or else the first node of the current event. */
  readonly selected: Address | undefined
  /** The layers of the lab's figure. */
  readonly toggleOptions: readonly FigureToggle[]
  /** Whether each layer is on: the user's setting, or else the layer's default. */
  readonly toggles: Readonly<Record<ToggleName | 'table', boolean>>
}

/** Returns whether each layer is on: its value in `switches`, or else its default. */
export const resolveToggles = (
  options: readonly FigureToggle[],
  switches: Readonly<Record<string, boolean>>,
): Record<string, boolean> =>
  Object.fromEntries([...options, TABLE_VIEW_TOGGLE].map(({ name, on }) => [name, switches[name] ?? on]))

/** Measures the stage and reads its view settings. Pass the result to `StageFigure`. */
export function useStage<ToggleName extends string>(
  toggleOptions: readonly FigureToggle<ToggleName>[],
): StageState<ToggleName> {
  const box = useRef<HTMLDivElement>(null)
  const switches = useView((view) => view.toggles)
  const toggles = useMemo(
    () => resolveToggles(toggleOptions, switches),
    [toggleOptions, switches],
  ) as StageState<ToggleName>['toggles']
  const size = useElementSize(box)
  const area = useFigureArea(size)
  return {
    box,
    size,
    area,
    chosen: useChosenNode(),
    selected: useSelectedNode(),
    toggleOptions,
    toggles,
  }
}
