import { type Context, use, useSyncExternalStore } from 'react'

/** The part of a store that components read. Each open run provides its own stores through React contexts. */
export interface ReadableRunStore<State> {
  getState(): State
  subscribe(onChange: () => void): () => void
}

/** Selects a value from the store of the run that the component belongs to. */
export function useRunStore<State, Selected>(
  StoreContext: Context<ReadableRunStore<State>>,
  select: (state: State) => Selected,
): Selected {
  const store = use(StoreContext)
  const getSelected = () => select(store.getState())
  return useSyncExternalStore(store.subscribe, getSelected, getSelected)
}

/** Creates a store whose state is computed from another store, once for each state of that store. */
export function deriveRunStore<State>(
  source: ReadableRunStore<State>,
  derive: (state: State) => State,
): ReadableRunStore<State> {
  let cached: { readonly input: State; readonly output: State } | undefined
  return {
    subscribe: source.subscribe,
    getState() {
      const input = source.getState()
      if (cached?.input !== input) cached = { input, output: derive(input) }
      return cached.output
    },
  }
}
