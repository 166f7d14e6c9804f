/** The list of all interleavings gives the result away, so it is off unless `listsOrders`. It replaces the trace. */
export const layersOf = (listsOrders: boolean) =>
  [
    { name: 'trace', label: 'Lines run so far', on: true },
    { name: 'orders', label: 'All interleavings', on: listsOrders },
    { name: 'table', label: 'Table view', on: false },
  ] as const
