import { createJSONStorage, type PersistStorage, type StateStorage } from 'zustand/middleware'

const embedOption =
  new URLSearchParams(globalThis.location?.search).get('embed') ??
  globalThis.document?.documentElement.dataset.embed ??
  null

/**
 * Whether the page shows only the run. This is the case in an iframe, with `?embed` before the `#`, and in an exported
 * HTML file, with `data-embed` on the root element.
 */
export const isEmbedded = embedOption !== null

/** The theme at page load. `?embed=light` forces the light theme, for slides that are always white. */
export const initialTheme = embedOption === 'light' || embedOption === 'dark' ? embedOption : 'system'

const NO_STORAGE: StateStorage = { getItem: () => null, setItem() {}, removeItem() {} }

/** Returns the storage for a persisted store. An embedded page neither saves state nor reads the full app's state. */
export function storageUnlessEmbedded<State>(storage: () => StateStorage): PersistStorage<State> | undefined {
  return createJSONStorage(() => (isEmbedded ? NO_STORAGE : storage()))
}
