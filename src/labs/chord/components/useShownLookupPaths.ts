import { useView } from '../../../store/view.ts'

/** Selects which of two compared lookups are drawn. The default is both. */
export type ShownLookupPaths = 'first' | 'second' | 'both'

const LAYERS = ['first path', 'second path'] as const

/** Returns the selection of lookup paths and its setter. The selection is stored with the other layer switches. */
export function useShownLookupPaths(): readonly [ShownLookupPaths, (shown: ShownLookupPaths) => void] {
  const layers = useView((view) => view.layers)
  const setLayer = useView((view) => view.setLayer)
  const [first, second] = LAYERS.map((name) => layers[name] ?? true)
  const shown = first === second ? 'both' : first ? 'first' : 'second'
  return [
    shown,
    (wanted) => {
      setLayer(LAYERS[0], wanted !== 'second')
      setLayer(LAYERS[1], wanted !== 'first')
    },
  ]
}
