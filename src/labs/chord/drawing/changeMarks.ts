import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { RingLayout } from '../../../scene/ring.ts'

/** The keys that the last step transferred from one node to another. */
export interface Handover {
  readonly to: DhtId
  readonly keys: readonly string[]
}

/** More moving keys would blur together. */
const MOST_SLIDING = 8

export function handoverOf({ last, recording }: Frame<ChordState>): Handover | undefined {
  if (last?.kind !== 'message' || last.causedBy === null || last.before?.keys === last.after?.keys) return undefined
  const held = recording.step(last.causedBy)?.before?.keys ?? {}
  const keys = Object.keys(last.after?.keys ?? {}).filter((key) => key in held && !(key in (last.before?.keys ?? {})))
  return keys.length === 0 ? undefined : { to: last.node as DhtId, keys: keys.slice(0, MOST_SLIDING) }
}

/** Returns the ring position at fraction `t` of the shorter arc between two identifiers. */
export function partWay({ size }: RingLayout, from: DhtId, to: DhtId, t: number): number {
  const way = ((to - from + 1.5 * size) % size) - size / 2
  return (from + way * t + size) % size
}

/**
 * Returns the target of a pointer at time `t` (0 to 1) of its animation from `old` to `next`. The pointer never passes
 * over its own node.
 */
export function swung(
  { size }: RingLayout,
  node: DhtId,
  old: DhtId | undefined,
  next: DhtId,
  isClockwise: boolean,
  t: number,
): number {
  const side = isClockwise ? 1 : -1
  const reach = (id: DhtId) => (side * (id - node) + size) % size
  // A pointer that was nil grows out of its node.
  const first = reach(old ?? node) || reach(next) / 2
  return (node + side * (first + (reach(next) - first) * t) + size) % size
}
