import type { Milestone } from '../../engine/kernel/milestone.ts'
import { formatHopCount } from '../../protocols/dht/lookupResults.ts'
import { defineMilestones } from '../defineMilestones.ts'

export const chordMilestones = defineMilestones({
  createRing: (_node: number) => `Ring created`,
  sendJoin: () => 'Join request sent',
  findSuccessor: (node: number, successor: number) => `${node}.succ = ${successor}`,
  join: (node: number) => `Node ${node} joins`,
  joinFailed: () => 'Join failed',
  leave: (node: number) => `Node ${node} leaves`,
  adopt: (node: number, other: number) => `Node ${node} points to ${other}`,
  drop: (node: number, dead: number) => `Node ${node} marks ${dead} dead`,
  ringRepaired: () => 'Ring repaired',
  fingersRepaired: () => 'Fingers correct',
  crash: (node: number) => `Node ${node} crashes`,
  repairNeeded: () => 'Pointers out of date',
  findOwner: (owner: number, hops: number) => `Owner is node ${owner} (${formatHopCount(hops)})`,
  store: (node: number, key: number) => `Key ${key} stored on ${node}`,
  read: (node: number, key: number) => `Key ${key} read from ${node}`,
  readMissing: (node: number, key: number) => `Key ${key} not on node ${node}`,
  lookupFailed: (key: number) => `Lookup of key ${key} fails`,
  lookupTimeout: () => 'Lookup times out',
})

// The milestones below copy an entry of `chordMilestones` and change only its label. They keep the entry's id, because
// saved scenarios refer to milestones by id.

export const successorChangedMilestone = (node: number, successor: number): Milestone => ({
  ...chordMilestones.adopt(node, successor),
  label: `${node}.succ = ${successor}`,
})

export const predecessorChangedMilestone = (node: number, predecessor: number): Milestone => ({
  ...chordMilestones.adopt(node, predecessor),
  label: `${node}.pred = ${predecessor}`,
})

/** All successors and predecessors are correct again, after a change that was neither a crash nor a join. */
export const RING_STABILIZED_MILESTONE: Milestone = { ...chordMilestones.ringRepaired(), label: 'Ring stabilized' }

/** All successors and predecessors are correct again after a join. */
export const JOIN_COMPLETE_MILESTONE: Milestone = { ...chordMilestones.ringRepaired(), label: 'Join complete' }

export const JOINED_WITH_STALE_FINGERS_MILESTONE: Milestone = {
  ...JOIN_COMPLETE_MILESTONE,
  label: 'Join complete, fingers stale',
}

/**
 * All successors and predecessors are correct again after a crash or a departure, but some fingers are still out of
 * date.
 */
export const REPAIRED_WITH_STALE_FINGERS_MILESTONE: Milestone = {
  ...chordMilestones.ringRepaired(),
  label: 'Ring correct, fingers stale',
}
