import { useSyncExternalStore } from 'react'

/**
 * The read-only interface of a store. Several runs can be open at once, so each run passes its own stores to its
 * components through React contexts.
 */
export interface ReadableRunStore<State> {
  getState(): State
  subscribe(onChange: () => void): () => void
}

/** Selects a value from `store`, and renders the component again when that value changes. */
export function useRunStore<State, Selected>(
  store: ReadableRunStore<State>,
  select: (state: State) => Selected,
): Selected {
  const getSelected = () => select(store.getState())
  return useSyncExternalStore(store.subscribe, getSelected, getSelected)
}

/**
 * Creates a read-only store whose state is `derive` applied to the state of `source`. The result is cached until
 * `source` changes.
 */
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
