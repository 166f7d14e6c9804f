import { useEffect } from 'react'
import { registerSearchableCommands, type SearchableCommand } from '../../store/searchableCommands.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { useAreActionsInWhatIfList } from '../../store/whatIfSlots.ts'
import { type ActionEntries, isEntryList } from './actionEntries.ts'

/** Lets the search find the enabled actions, including those in closed menus. `openForm` shows a chosen form. */
export function useSearchableActions(
  actions: ActionEntries,
  openForm: (label: string, isInMenu: boolean) => void,
): void {
  const isInWhatIfList = useAreActionsInWhatIfList()
  const listCommands = (entry: ActionEntries, isInMenu = false): SearchableCommand[] => {
    if (!entry) return []
    if (isEntryList(entry)) return entry.flatMap((each) => listCommands(each, isInMenu))
    if (typeof entry === 'function') {
      const opened = getRunOfMainSession()
      return listCommands(opened && entry(opened), isInMenu)
    }
    if ('entries' in entry) return listCommands(entry.entries, true)
    const { label } = entry
    if (label === undefined || (entry.isOnlyInWhatIfList && !isInWhatIfList)) return []
    const open = () => {
      if ('fields' in entry) entry.onOpenChange?.(true)
      openForm(label, isInMenu)
    }
    const run = 'fields' in entry ? open : 'element' in entry ? (entry.run ?? open) : !entry.disabled && entry.run
    // The search must have closed and returned the focus first.
    return run ? [{ title: label, group: 'actions', run: () => requestAnimationFrame(() => run()) }] : []
  }
  useEffect(() => registerSearchableCommands(() => listCommands(actions)))
}
