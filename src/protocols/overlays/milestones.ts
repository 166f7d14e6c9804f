import { defineMilestones } from '../../engine/kernel/milestone.ts'
import { formatHopCount } from '../dht/lookupResults.ts'

/** The milestones of CAN, Pastry, Tapestry and Kademlia. */
export const overlayMilestones = defineMilestones({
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
