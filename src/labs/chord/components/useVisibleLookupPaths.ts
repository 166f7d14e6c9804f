import { useSetViewToggle, useView } from '../../../store/view.ts'
import type { VisibleLookupPaths } from '../model/lookupComparison.ts'

const TOGGLES = ['first path', 'second path'] as const

/** Returns the selection of lookup paths and its setter. The selection is stored as two toggles, one for each path. */
export function useVisibleLookupPaths(): readonly [VisibleLookupPaths, (shown: VisibleLookupPaths) => void] {
  const toggles = useView((view) => view.toggles)
  const setToggle = useSetViewToggle()
  const [first, second] = TOGGLES.map((name) => toggles[name] ?? true)
  const shown = first === second ? 'both' : first ? 'first' : 'second'
  return [
    shown,
    (wanted) => {
      setToggle(TOGGLES[0], wanted !== 'second')
      setToggle(TOGGLES[1], wanted !== 'first')
    },
  ]
}
