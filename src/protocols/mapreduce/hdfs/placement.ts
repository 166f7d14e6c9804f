import type { Address } from '../../../engine/kernel/role.ts'
import type { NamenodeState, PlacementReason, SurplusReason } from './state.ts'

/** Where a replica goes, or which one goes, and by which rule. */
export interface Place<Reason = PlacementReason> {
  readonly datanode: string
  readonly reason: Reason
}

export interface Wanted {
  /** Who writes the block or, for a copy more, the datanode that sends it. */
  readonly source: Address
  /** Live datanodes that have the block already. */
  readonly has: readonly string[]
  /** How many are to have it in the end. */
  readonly count: number
  readonly bytes: number
  /** Datanodes that did not answer. */
  readonly excluded: readonly string[]
}

/** A disk whose size is not given has room for this much. */
const TERABYTE = 1e12

/**
 * The datanodes that get a block, in the order of its pipeline: Hadoop's `BlockPlacementPolicyDefault`. Where Hadoop
 * throws dice among those that suit, the datanodes take turns: blocks are spread evenly and every run spreads them alike.
 */
export function placesFor(n: NamenodeState, { source, has, count, bytes, excluded }: Wanted): Place[] {
  const names = Object.keys(n.datanodes)
  const isUsable = (name: string) =>
    n.datanodes[name]?.alive === true && !excluded.includes(name) && !has.includes(name) && freeOn(n, name) >= bytes
  const isWriter = has.length === 0 && isUsable(source as string)
  const start = isWriter ? names.indexOf(source as string) : n.nextDatanode
  let free = names.map((_, i) => names[(start + i) % names.length] as string).filter(isUsable)
  const chosen = [...has]
  const places: Place[] = []
  while (chosen.length < count && free.length > 0) {
    const place = nextPlace(n, source, chosen, has.length > 0, free)
    places.push(place)
    chosen.push(place.datanode)
    free = free.filter((name) => name !== place.datanode)
  }
  const [first] = places
  if (first !== undefined && !isWriter) n.nextDatanode = (names.indexOf(first.datanode) + 1) % names.length
  return has.length === 0 ? chained(n, places) : places
}

/** The order of a pipeline: from each datanode on to the nearest one that is left. */
function chained(n: NamenodeState, places: readonly Place[]): Place[] {
  const left = [...places]
  const chain = left.splice(0, 1)
  while (left.length > 0) {
    const rack = n.datanodes[chain.at(-1)?.datanode ?? '']?.rack
    const near = left.findIndex(({ datanode }) => n.datanodes[datanode]?.rack === rack)
    chain.push(...left.splice(Math.max(0, near), 1))
  }
  return chain
}

/** The rule for one replica more. `free` are those that can take it, in turn; where none suits, the first takes it. */
function nextPlace(
  n: NamenodeState,
  source: Address,
  chosen: readonly string[],
  isCopy: boolean,
  free: readonly string[],
): Place {
  const rack = (name: Address | undefined) => n.datanodes[name as string]?.rack
  const [first, second] = chosen
  const pick = (reason: PlacementReason, suits: (name: string) => boolean): Place => {
    const found = free.find(suits)
    return found === undefined
      ? { datanode: free[0] as string, reason: { kind: 'fallback' } }
      : { datanode: found, reason }
  }
  if (first === undefined) {
    if (free[0] === source) return { datanode: free[0], reason: { kind: 'writer' } }
    if (rack(source) === undefined) return { datanode: free[0] as string, reason: { kind: 'roundRobin' } }
    return pick({ kind: 'sameRack', node: source }, (name) => rack(name) === rack(source))
  }
  if (second === undefined || (chosen.length === 2 && rack(first) === rack(second))) {
    return pick({ kind: 'otherRack' }, (name) => rack(name) !== rack(first))
  }
  if (chosen.length === 2) {
    const near = isCopy ? source : second
    return pick({ kind: 'sameRack', node: near }, (name) => rack(name) === rack(near))
  }
  const copies = (name: string) => chosen.filter((other) => rack(other) === rack(name)).length
  const fewest = Math.min(...free.map(copies))
  return pick({ kind: 'fewestReplicas' }, (name) => copies(name) === fewest)
}

export const diskOf = (n: NamenodeState, datanode: string) => n.datanodes[datanode]?.disk ?? TERABYTE

/** Bytes that are free on a datanode's disk, as far as the namenode knows. */
export function freeOn(n: NamenodeState, datanode: string): number {
  let used = 0
  for (const blocks of Object.values(n.files)) {
    for (const { bytes, replicas } of blocks) if (replicas.includes(datanode)) used += bytes
  }
  return diskOf(n, datanode) - used
}

/** So many heartbeats late, a datanode loses its surplus copies first. */
const OVERDUE = 4

/**
 * The replicas to delete, the first one first, until `wanted` are left (`chooseReplicasToDelete`): none that is alone in
 * its rack while there are only two racks; then whose heartbeat is overdue; then who has the least free space.
 */
export function surplusOf(
  n: Pick<NamenodeState, 'datanodes' | 'tick'>,
  replicas: readonly string[],
  wanted: number,
  free: (datanode: string) => number,
): Place<SurplusReason>[] {
  const rack = (name: string) => n.datanodes[name]?.rack
  const isOverdue = (name: string) => n.tick - (n.datanodes[name]?.heard ?? 0) > OVERDUE
  const left = [...replicas]
  const surplus: Place<SurplusReason>[] = []
  while (left.length > wanted) {
    const isAlone = (name: string) => left.filter((other) => rack(other) === rack(name)).length === 1
    const among = new Set(left.map(rack)).size === 2 ? left.filter((name) => !isAlone(name)) : left
    const candidates = among.length > 0 ? among : left
    const late = candidates.find(isOverdue)
    const datanode = late ?? candidates.reduce((a, b) => (free(b) < free(a) ? b : a))
    const isFullest = candidates.every((name) => name === datanode || free(name) > free(datanode))
    const reason = isFullest ? 'leastFreeSpace' : 'tie'
    surplus.push({ datanode, reason: late === undefined ? reason : 'overdue' })
    left.splice(left.indexOf(datanode), 1)
  }
  return surplus
}
