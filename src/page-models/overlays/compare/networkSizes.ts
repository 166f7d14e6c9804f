import type { DhtComparisonSettings } from '../../../experiments/overlays/workload.ts'

export const DHT_COMPARISON_NODE_COUNTS = [16, 64, 256, 1000, 4096] as const

/** The labels of the failure options, by percentage of failed nodes. */
export const FAILED_NODE_PERCENT_LABELS: Readonly<Record<number, string>> = {
  0: 'None',
  10: '10%',
  33: '33%',
  50: '50%',
}

/**
 * Returns the DHT parameters for a network size. About a quarter of the IDs belong to nodes, which keeps IDs short
 * enough to read.
 *
 * Small networks get shorter successor lists, leaf sets and buckets. With the sizes from the papers, each node of a
 * 16-node network would know all the others.
 */
export function dhtParametersForNodeCount(nodes: number): DhtComparisonSettings {
  const redundancy = Math.min(8, Math.sqrt(nodes) / 2)
  return {
    nodes,
    bits: Math.ceil(Math.log2(nodes)) + 2,
    placement: 'hash',
    tables: 'computed',
    successors: redundancy,
    dimensions: 2,
    digitBits: 2,
    leaves: Math.max(4, redundancy),
    backups: redundancy > 2 ? 2 : 1,
    k: redundancy,
    alpha: Math.min(3, redundancy),
    seed: 1,
  }
}
