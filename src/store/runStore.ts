import { useSyncExternalStore } from 'react'

/**
 * The read-only interface of a store. Several runs can be open at once, so each run passes its own stores to its
 * components through React contexts.
 */
export interface ReadOnlyStore<State> {
  getState(): State
  subscribe(onChange: () => void): () => void
}

/** Selects a value from `store`, and renders the component again when that value changes. */
export function useStoreSelector<State, Selected>(
  store: ReadOnlyStore<State>,
  select: (state: State) => Selected,
): Selected {
  const getSelected = () => select(store.getState())
  return useSyncExternalStore(store.subscribe, getSelected, getSelected)
}

/**
 * Creates a read-only store whose state is `derive` applied to the state of `source`. The result is cached until
 * `source` changes.
 */
export function deriveReadOnlyStore<State>(
  source: ReadOnlyStore<State>,
  derive: (state: State) => State,
): ReadOnlyStore<State> {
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
