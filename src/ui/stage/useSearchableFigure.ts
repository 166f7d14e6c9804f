import { useEffect } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { registerSearchableCommands, type SearchableCommand } from '../../store/searchableCommands.ts'
import { useSetViewToggle } from '../../store/view.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'
import { TABLE_VIEW_TOGGLE } from './figureViews.tsx'
import type { StageState } from './useStage.ts'

/** In a larger figure, the search lists only the actions of the selected node. */
const MAX_SEARCHED_NODES = 9

/** Lets the search find the layers of a figure, and the actions in the menus of its nodes. */
export function useSearchableFigure(
  { toggleOptions, toggles, selected }: StageState<string>,
  ids: readonly Address[],
  menuTitle: (node: Address) => string,
  menuOf: (node: Address) => readonly MenuItem[],
): void {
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
      ...nodes.flatMap((node) =>
        menuOf(node).map(
          ({ label, run }): SearchableCommand => ({ title: `${menuTitle(node)}: ${label}`, group: 'actions', run }),
        ),
      ),
    ]),
  )
}
