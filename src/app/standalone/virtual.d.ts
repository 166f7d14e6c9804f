declare module 'virtual:bundled-workers' {
  /** Loads the entry module of each worker, by its path. */
  const workers: Readonly<Record<string, () => Promise<unknown>>>
  export default workers
}

declare module 'virtual:bundled-files' {
  /** The text of each data file, by its path in the site. */
  const files: ReadonlyMap<string, string>
  export default files
}
