import type { Address } from '../engine/kernel/role.ts'

/** A node in plain text: a number needs its noun ("node 58"), a name such as "w1" or "Hadoop" does not. */
export const formatNodeName = (node: Address | null): string =>
  typeof node === 'number' ? `node ${node}` : String(node)
