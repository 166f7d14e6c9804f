import { useEffect } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { registerSearchableCommands, type SearchableCommand } from '../../store/searchableCommands.ts'
import { useSetViewToggle } from '../../store/view.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'
import { type FigureViews, TABLE_VIEW_TOGGLE, useShowView } from './figureViews.tsx'
import type { StageState } from './useStage.ts'

/** In a larger figure, the search lists only the actions of the selected node. */
const MAX_SEARCHED_NODES = 9

/** Lets the search find the layers and views of a figure, and the actions in the menus of its nodes. */
export function useSearchableFigure(
  { toggleOptions, toggles, selected }: StageState<string>,
  ids: readonly Address[],
  menuTitle: (node: Address) => string,
  menuOf: (node: Address) => readonly MenuItem[],
  views: FigureViews | undefined,
): void {
  const showView = useShowView(views)
  const setToggle = useSetViewToggle()
  const nodes = ids.length <= MAX_SEARCHED_NODES ? ids : ids.filter((node) => node === selected)
  useEffect(() =>
    registerSearchableCommands(() => [
      ...[...toggleOptions, TABLE_VIEW_TOGGLE].map(
        ({ name, label }): SearchableCommand => ({
          title: `${toggles[name] ? 'Hide' : 'Show'}: ${label}`,
          group: 'layers',
          run: () => setToggle(name, !toggles[name]),
        }),
      ),
      ...(views ?? [])
        .flatMap((view) => (typeof view === 'object' ? view[0] : (view ?? [])))
        .map((title): SearchableCommand => ({ title, group: 'actions', run: () => showView(title) })),
      ...nodes.flatMap((node) =>
        menuOf(node).map(
          ({ label, run }): SearchableCommand => ({ title: `${menuTitle(node)}: ${label}`, group: 'actions', run }),
        ),
      ),
    ]),
  )
}
