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
 * Creates a read-only store that follows several others. It calls `derive` again only if one of the values from
 * `readInputs` has changed.
 */
export function combineReadOnlyStores<const Inputs extends readonly unknown[], State>(
  sources: readonly Pick<ReadOnlyStore<unknown>, 'subscribe'>[],
  readInputs: () => Inputs,
  derive: (...inputs: Inputs) => State,
): ReadOnlyStore<State> {
  let cached: { readonly inputs: Inputs; readonly output: State } | undefined
  return {
    subscribe(onChange) {
      const subscriptions = sources.map((source) => source.subscribe(onChange))
      return () => {
        for (const unsubscribe of subscriptions) unsubscribe()
      }
    },
    getState() {
      const inputs = readInputs()
      if (!cached?.inputs.every((input, i) => input === inputs[i])) cached = { inputs, output: derive(...inputs) }
      return cached.output
    },
  }
}

/** Creates a read-only store whose state is `derive` applied to the state of `source`. */
export const deriveReadOnlyStore = <State>(
  source: ReadOnlyStore<State>,
  derive: (state: State) => State,
): ReadOnlyStore<State> => combineReadOnlyStores([source], () => [source.getState()], derive)
