/**
 * One put with a sloppy quorum and no faults. If the timer for slow replicas fires early, the fallback node c
 * acknowledges the put although neither replica has the value.
 */
export const SLOPPY_PUT_DOCUMENT = {
  schema: 'clusterscope/1',
  lab: 'quorum',
  title: 'A slow replica',
  config: { nodes: ['a', 'b', 'c'], n: 2, w: 1, r: 2, placement: { x: ['a', 'b'] }, sloppy: true },
  actions: [{ do: 'put', client: 'writer', key: 'x', value: '1' }],
}
