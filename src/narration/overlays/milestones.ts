import type { Milestone } from '../../engine/kernel/milestone.ts'
import type { VerdictChangeMilestones } from '../../engine/run/protocol.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { countLookupHops, type DhtLookupResult, formatHopCount } from '../../protocols/dht/lookupResults.ts'
import type { OverlayFact } from '../../protocols/overlays/facts.ts'
import type { OverlayKeyOperation } from '../../protocols/overlays/peer.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { dhtTimelineMarks } from '../dht/milestones.ts'

/** The milestones of CAN, Pastry, Tapestry and Kademlia. */
const milestones = defineMilestones({
  sendJoin: (node: number, via: number) => `Node ${node} joins via node ${via}`,
  hopTimeout: (node: number) => `Node ${node} times out`,
  findOwner: (owner: number, hops: number) => `Owner is node ${owner} (${formatHopCount(hops)})`,
  store: (key: number) => `Key ${key} stored`,
  read: (node: number, key: number) => `Key ${key} read from node ${node}`,
  readMissing: (key: number) => `Key ${key} not found`,
  lookupFailed: (key: number) => `Lookup of key ${key} failed`,
  splitZone: (node: number) => `Node ${node} splits its zone`,
  handOverZone: (node: number) => `Node ${node} hands over a zone`,
  receiveZone: (node: number) => `Node ${node} gets a zone`,
  yieldZone: (node: number, other: number) => `Node ${node} gives an area to node ${other}`,
  takeOverZone: (node: number) => `Node ${node} takes over a zone`,
  buildTable: (node: number) => `Node ${node} builds its table`,
  reachSurrogate: (node: number) => `Surrogate is node ${node}`,
  findPointer: (node: number) => `Pointer found at node ${node}`,
  neighborsRepaired: () => 'Neighbors updated',
  leafSetsRepaired: () => 'Leaf sets updated',
  tablesRepaired: () => 'Routing tables updated',
  bucketsRepaired: () => 'Buckets filled',
})

export const OVERLAY_MILESTONES_BY_PROPERTY: Readonly<Record<string, VerdictChangeMilestones>> = {
  NeighboursAgree: { restored: milestones.neighborsRepaired() },
  LeafSetsRight: { restored: milestones.leafSetsRepaired() },
  NoFalseHoles: { restored: milestones.tablesRepaired() },
  BucketsCover: { restored: milestones.bucketsRepaired() },
}

/** Returns a milestone if a user receives the answer, and undefined for the overlay's own operations. */
function markAnswer({ task, answer }: { task: OverlayKeyOperation; answer: DhtLookupResult }): Milestone | undefined {
  const { owner, value } = answer
  if (task.operation === undefined) return undefined
  if (owner === null) return milestones.lookupFailed(task.key)
  if (task.do === 'get') return value === null ? milestones.readMissing(task.key) : milestones.read(owner, task.key)
  return task.do === 'put' ? milestones.store(task.key) : milestones.findOwner(owner, countLookupHops(owner, answer))
}

const markJoin = ({ via }: { via: DhtId }, self: DhtId) => milestones.sendJoin(self, via)
const routine = () => 'routine' as const

export const overlayTimelineMarks: TimelineMarksByFactKind<OverlayFact, DhtId> = {
  ...dhtTimelineMarks,
  duplicateDiscarded: routine,
  nothingChanged: routine,
  hopAcknowledged: routine,
  lateReplyIgnored: routine,
  repairAlreadyRunning: routine,
  joinRequested: markJoin,
  kademliaJoinStarted: markJoin,
  queryFinished: markAnswer,
  lookupFinished: markAnswer,
  hopTimedOut: ({ to }) => milestones.hopTimeout(to),
  zoneGiven: ({ splitAxis }, self) =>
    splitAxis === undefined ? milestones.handOverZone(self) : milestones.splitZone(self),
  zoneReceived: (_, self) => milestones.receiveZone(self),
  sharedAreaYielded: ({ to }, self) => milestones.yieldZone(self, to),
  zoneTakenOver: (_, self) => milestones.takeOverZone(self),
  tableBuilt: (_, self) => milestones.buildTable(self),
  surrogateReached: (_, self) => milestones.reachSurrogate(self),
  pointerFound: (_, self) => milestones.findPointer(self),
}
