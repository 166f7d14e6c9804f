import { useSetViewToggle } from '../../store/view.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'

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

/** Switches between the named views of a figure. */
export function ViewSwitch({ views, toggles }: { views: FigureViews; toggles: Readonly<Record<string, boolean>> }) {
  const showView = useShowView(views)
  const [plain, ...rest] = views
  const others = rest.filter((view) => view !== undefined)
  return (
    <SegmentedControl
      label="View"
      options={Object.fromEntries([plain, ...others.map(([label]) => label)].map((label) => [label, label]))}
      value={others.findLast(([, name]) => toggles[name])?.[0] ?? plain}
      onChange={showView}
    />
  )
}
