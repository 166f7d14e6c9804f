import { type Context, use } from 'react'
import { type StoreApi, useStore } from 'zustand'

/** Wraps a store so that a React context can override its values for a subtree. `getState` ignores the overrides. */
export function createOverridableStore<State>(store: StoreApi<State>, Override: Context<Partial<State> | undefined>) {
  function useSelected<Selected>(select: (state: State) => Selected): Selected {
    const override = use(Override)
    return useStore(store, (state) => select(override ? { ...state, ...override } : state))
  }
  return Object.assign(useSelected, store)
}
