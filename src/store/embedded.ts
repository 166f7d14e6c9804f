import { createJSONStorage, type PersistStorage, type StateStorage } from 'zustand/middleware'

const asked =
  new URLSearchParams(globalThis.location?.search).get('embed') ??
  globalThis.document?.documentElement.dataset.embed ??
  null

/**
 * Whether the page shows only the run. This is the case in an iframe, with `?embed` before the `#`, and in an exported
 * HTML file, with `data-embed` on the root element.
 */
export const isEmbedded = asked !== null

/** The theme at page load. `?embed=light` forces the light theme, for slides that are always white. */
export const firstTheme = asked === 'light' || asked === 'dark' ? asked : 'system'

const NOWHERE: StateStorage = { getItem: () => null, setItem() {}, removeItem() {} }

/** Returns the storage for a persisted store. An embedded page neither saves state nor reads the full app's state. */
export function keptIn<State>(storage: () => StateStorage): PersistStorage<State> | undefined {
  return createJSONStorage(() => (isEmbedded ? NOWHERE : storage()))
}
