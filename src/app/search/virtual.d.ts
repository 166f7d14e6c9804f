// scripts/search/plugin.ts generates this module.

declare module 'virtual:search-index' {
  /** The ID of an entry in the index is its position in this list. */
  export const entries: readonly import('./searchEntry.ts').SearchEntry[]
  export const indexJson: string
  export const wordCounts: readonly [string, number][]
}
