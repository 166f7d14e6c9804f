declare module 'virtual:bundled-workers' {
  /** Loads the entry module of each worker, by its path. */
  const workers: Readonly<Record<string, () => Promise<unknown>>>
  export default workers
}

declare module 'virtual:bundled-files' {
  /** Loads the text of each data file, by its path in the site. */
  const files: ReadonlyMap<string, () => Promise<{ default: string }>>
  export default files
}
