// Chord by brute force, for comparison with the problems' answers. This file must import nothing from `src`.

export interface Ring {
  bits: number
  nodes: number[]
}

/** Returns the IDs after `from` in clockwise order, up to and including `to`. */
export function walk({ bits }: Ring, from: number, to: number): number[] {
  const ids = [(from + 1) % (1 << bits)]
  while (ids.at(-1) !== to) ids.push((from + 1 + ids.length) % (1 << bits))
  return ids
}

export function ownerOf({ bits, nodes }: Ring, id: number): number {
  let candidate = id % (1 << bits)
  while (!nodes.includes(candidate)) candidate = (candidate + 1) % (1 << bits)
  return candidate
}

export function fingersOf(ring: Ring, node: number): number[] {
  return Array.from({ length: ring.bits }, (_, i) => ownerOf(ring, node + (1 << i)))
}

export function pathOf(ring: Ring, node: number, key: number): number[] {
  const successor = ownerOf(ring, node + 1)
  if (walk(ring, node, successor).includes(key)) return [node, successor]
  const fingers = fingersOf(ring, node)
  const next = walk(ring, node, key).findLast((id) => id !== key && fingers.includes(id)) as number
  return [node, ...pathOf(ring, next, key)]
}

export function changesOfJoin(before: Ring, keys: number[], joining: number) {
  const after = { bits: before.bits, nodes: [...before.nodes, joining] }
  return {
    successor: ownerOf(after, joining + 1),
    predecessor: before.nodes.find((node) => ownerOf(after, node + 1) === joining) as number,
    movedKeys: keys.filter((key) => ownerOf(before, key) !== ownerOf(after, key)),
    changedTables: before.nodes.filter((node) => fingersOf(before, node).join() !== fingersOf(after, node).join()),
  }
}

/** Whether any lookup takes more hops with the fingers from before `joined` joined the ring than with correct ones. */
export function canRepairShortenLookup(ring: Ring, joined: number, mayJumpToKey: boolean): boolean {
  const oldRing = { bits: ring.bits, nodes: ring.nodes.filter((node) => node !== joined) }
  const countHops = (node: number, key: number, tables: Map<number, number[]>): number => {
    if (ownerOf(ring, key) === node) return 0
    const reachable = walk(ring, node, key).filter((id) => mayJumpToKey || id !== key)
    const next = reachable.findLast((id) => tables.get(node)?.includes(id)) ?? ownerOf(ring, node + 1)
    return 1 + countHops(next, key, tables)
  }
  const [stale, correct] = [oldRing, ring].map((one) => new Map(one.nodes.map((node) => [node, fingersOf(one, node)])))
  return ring.nodes.some((node) =>
    walk(ring, node, node).some((key) => countHops(node, key, stale) > countHops(node, key, correct)),
  )
}
