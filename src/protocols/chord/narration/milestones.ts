import { defineMilestones, type Milestone } from '../../../engine/kernel/milestone.ts'
import { formatHopCount } from '../../dht/lookupResults.ts'
import { LEGACY_CHORD_MILESTONE_LABELS } from './releasedLabels.ts'

export const chordMilestones = defineMilestones(
  {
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
  },
  LEGACY_CHORD_MILESTONE_LABELS,
)

// The milestones below differ from an entry of the table only in their label, because stored key steps contain the id.

export const successorChangedMilestone = (node: number, successor: number): Milestone => ({
  ...chordMilestones.adopt(node, successor),
  label: `${node}.succ = ${successor}`,
})

export const predecessorChangedMilestone = (node: number, predecessor: number): Milestone => ({
  ...chordMilestones.adopt(node, predecessor),
  label: `${node}.pred = ${predecessor}`,
})

/** The ring is ideal again, and no crash made a repair necessary. */
export const RING_STABILIZED_MILESTONE: Milestone = { ...chordMilestones.ringRepaired(), label: 'Ring stabilized' }

/** The ring is ideal again after a join. */
export const JOIN_COMPLETE_MILESTONE: Milestone = { ...chordMilestones.ringRepaired(), label: 'Join complete' }

export const JOINED_WITH_STALE_FINGERS_MILESTONE: Milestone = {
  ...JOIN_COMPLETE_MILESTONE,
  label: 'Join complete, fingers stale',
}

/** The ring is ideal again after a failure or a departure, but lookups use stale fingers. */
export const ONLY_FINGERS_STALE_MILESTONE: Milestone = {
  ...chordMilestones.ringRepaired(),
  label: 'Ring correct, fingers stale',
}
