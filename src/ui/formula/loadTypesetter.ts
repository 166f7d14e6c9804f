import { useEffect } from 'react'
import { create } from 'zustand'

export type Typesetter = typeof import('./typesetter.ts')

const useLoadedTypesetter = create<{ typesetter?: Typesetter; hasFailed?: boolean }>()(() => ({}))

/** KaTeX is large, so it loads when the first formula appears. */
export async function loadTypesetter(): Promise<Typesetter> {
  const typesetter = await import('./typesetter.ts')
  useLoadedTypesetter.setState({ typesetter })
  return typesetter
}

/** Starts to load the typesetter. After a failure, each new formula tries again. */
export function useTypesetter() {
  useEffect(() => {
    if (useLoadedTypesetter.getState().typesetter === undefined)
      loadTypesetter().catch(() => useLoadedTypesetter.setState({ hasFailed: true }))
  }, [])
  return useLoadedTypesetter()
}
