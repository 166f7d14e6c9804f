import { formatCount } from '../../../engine/text/plural.ts'

/**
 * The milestone labels of an earlier release (commit c050a76). Saved scenarios identify their key steps by these texts,
 * so the texts must never change.
 */
export const LEGACY_CHORD_MILESTONE_LABELS = {
  createRing: (node: number) => `${node} starts a ring`,
  sendJoin: () => 'join sent',
  findSuccessor: (node: number, successor: number) => `${node} finds ${successor}`,
  join: (node: number) => `${node} joins`,
  joinFailed: () => 'join failed',
  leave: (node: number) => `${node} leaves`,
  adopt: (node: number, other: number) => `${node} adopts ${other}`,
  drop: (node: number, dead: number) => `${node} drops ${dead}`,
  ringRepaired: () => 'ring repaired',
  findOwner: (owner: number, hops: number) => `${owner} found, ${formatCount(hops, 'hop')}`,
  store: (node: number, key: number) => `${node} stores ${key}`,
  read: (node: number, key: number) => `${node} has ${key}`,
  readMissing: (node: number, key: number) => `${node} has no ${key}`,
  lookupFailed: (key: number) => `no answer for ${key}`,
  lookupTimeout: () => 'no answer',
}
