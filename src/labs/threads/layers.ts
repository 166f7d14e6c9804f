/**
 * The list of all interleavings reveals the result, so it is off unless `showsInterleavings` is true. It replaces the
 * trace.
 */
export const threadsViewLayers = (showsInterleavings: boolean) =>
  [
    { name: 'trace', label: 'Lines run so far', on: true },
    { name: 'orders', label: 'All interleavings', on: showsInterleavings },
    { name: 'table', label: 'Table view', on: false },
  ] as const
