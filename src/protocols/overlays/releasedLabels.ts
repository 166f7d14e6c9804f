import { formatCount } from '../../engine/text/plural.ts'

/**
 * The milestone labels of an older version of the app (commit c050a76). Scenario files from that version refer to
 * milestones by these labels, so they must never change.
 */
export const LEGACY_OVERLAY_MILESTONE_LABELS = {
  sendJoin: (node: number, via: number) => `${node} asks ${via}`,
  hopTimeout: (node: number) => `${node} is silent`,
  findOwner: (owner: number, hops: number) => `${owner} found, ${formatCount(hops, 'hop')}`,
  store: (key: number) => `${key} is put`,
  read: (node: number, key: number) => `${key} read at ${node}`,
  readMissing: (key: number) => `${key} not found`,
  lookupFailed: (key: number) => `no answer for ${key}`,
  splitZone: (node: number) => `${node} halves its zone`,
  handOverZone: (node: number) => `${node} parts with a zone`,
  receiveZone: (node: number) => `${node} has a zone`,
  yieldZone: (node: number, other: number) => `${node} yields to ${other}`,
  takeOverZone: (node: number) => `${node} takes over`,
  buildTable: (node: number) => `${node} has its table`,
  reachSurrogate: (node: number) => `surrogate ${node}`,
  findPointer: (node: number) => `${node} has a pointer`,
  neighborsRepaired: () => 'all neighbours know',
  leafSetsRepaired: () => 'leaf sets are right',
  tablesRepaired: () => 'no false holes',
  bucketsRepaired: () => 'no range unknown',
}
