import type { Address } from '../engine/kernel/role.ts'

/**
 * Formats a node for plain text. A numeric address becomes "node 58". A name such as "w1" or "Hadoop" stays unchanged.
 */
export const formatNodeName = (node: Address | null): string =>
  typeof node === 'number' ? `node ${node}` : String(node)
