import { createJSONStorage, type PersistStorage, type StateStorage } from 'zustand/middleware'

const embedOption =
  new URLSearchParams(globalThis.location?.search).get('embed') ??
  globalThis.document?.documentElement.dataset.embed ??
  null

/**
 * Whether the page is embedded and shows only the run. An iframe requests this with `?embed` before the `#` of its URL.
 * An exported HTML file sets `data-embed` on its root element.
 */
export const isEmbedded = embedOption !== null

/** Whether the page is the iframe of a `LectureScreenPreview`. */
export const isLecturePreview = new URLSearchParams(globalThis.location?.search).has('preview')

/** Whether the page is the iframe from which a lecture is exported. */
export const isCaptureFrame = new URLSearchParams(globalThis.location?.search).get('preview') === 'capture'

/** The theme at page load. `?embed=light` forces the light theme, for slides that are always white. */
export const initialTheme = embedOption === 'light' || embedOption === 'dark' ? embedOption : 'system'

const NO_STORAGE: StateStorage = { getItem: () => null, setItem() {}, removeItem() {} }

/** Returns the storage for a persisted store. An embedded page neither saves state nor reads the full app's state. */
export function storageUnlessEmbedded<State>(storage: () => StateStorage): PersistStorage<State> | undefined {
  return createJSONStorage(() => (isEmbedded ? NO_STORAGE : storage()))
}
