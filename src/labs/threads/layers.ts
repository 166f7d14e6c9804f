/** The list of all interleavings gives the result away, so by default it replaces the trace only at the end of a run. */
export const layersOf = (isAtEnd: boolean) =>
  [
    { name: 'trace', label: 'Lines run so far', on: true },
    { name: 'orders', label: 'All interleavings', on: isAtEnd },
    { name: 'table', label: 'Table view', on: false },
  ] as const
