import { type ReactNode, useMemo } from 'react'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { useSetViewToggle } from '../../store/view.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import { useStableValue } from '../hooks/useStableValue.ts'

/** A layer of a figure. A key step, a named view or the search can show or hide it. */
export interface FigureToggle<Name extends string = string> {
  readonly name: Name
  readonly label: string
  /** Whether the toggle is on by default. */
  readonly on: boolean
}

/** Every figure has this toggle, which replaces the figure with tables. */
export const TABLE_VIEW_TOGGLE: FigureToggle = { name: 'table', label: 'Table view', on: false }

/** The label of a view, and the toggle that it turns on. */
type ToggleView = readonly [label: string, toggle: string]

/** At most three named views of a figure. The first is the plain figure, which has none of the others' toggles. */
export type FigureViews = readonly [plain: string, second: ToggleView, third?: ToggleView]

/** Returns a function that shows the view with a given label. */
export function useShowView(views: FigureViews | undefined): (label: string) => void {
  const setToggle = useSetViewToggle()
  const [, ...others] = views ?? []
  return (chosen) => {
    for (const view of others) if (view) setToggle(view[1], view[0] === chosen)
  }
}

/** Returns the switch between the named views of a figure. The element changes only if a label or the view does. */
export function useViewSwitch(views: FigureViews | undefined, toggles: Readonly<Record<string, boolean>>): ReactNode {
  const stable = useStableValue(views, areEqualAsJson)
  const [plain, ...others] = stable ?? []
  const shown = others.findLast((view) => view && toggles[view[1]])?.[0] ?? plain
  return useMemo(() => stable && shown !== undefined && <ViewSwitch views={stable} shown={shown} />, [stable, shown])
}

function ViewSwitch({ views, shown }: { views: FigureViews; shown: string }) {
  const labels = views.flatMap((view) => (typeof view === 'string' ? view : (view?.[0] ?? [])))
  const options = Object.fromEntries(labels.map((label) => [label, label]))
  return <SegmentedControl label="View" options={options} value={shown} onChange={useShowView(views)} />
}
