import type { Workload } from '../../../experiments/overlays/workload.ts'

export const SIZES = [16, 64, 256, 1000, 4096] as const

/** By how many of a hundred nodes fail. */
export const FAILURES: Readonly<Record<number, string>> = {
  0: 'None',
  10: '10%',
  33: '33%',
  50: '50%',
}

/**
 * A quarter of the identifiers are nodes, which keeps them short enough to read. Lists and buckets grow with the nodes:
 * among 16, the papers' sizes would let everybody know everybody.
 */
export function workloadFor(nodes: number): Workload {
  const spare = Math.min(8, Math.sqrt(nodes) / 2)
  return {
    nodes,
    bits: Math.ceil(Math.log2(nodes)) + 2,
    placement: 'hash',
    tables: 'computed',
    successors: spare,
    dimensions: 2,
    digitBits: 2,
    leaves: Math.max(4, spare),
    backups: spare > 2 ? 2 : 1,
    k: spare,
    alpha: Math.min(3, spare),
    seed: 1,
  }
}
