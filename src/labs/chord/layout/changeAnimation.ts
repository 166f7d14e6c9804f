import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import type { ChordFrame } from '../typedRun.ts'

/** The keys that the last step transferred from one node to another. */
export interface RingKeyTransfer {
  readonly to: DhtId
  readonly keys: readonly string[]
}

/** At most this many keys are animated, because more would blur together. */
const MAX_ANIMATED_KEYS = 8

export function findKeyTransfer({ last, recording }: ChordFrame): RingKeyTransfer | undefined {
  if (last?.kind !== 'message' || last.causedBy === null || last.before?.keys === last.after?.keys) return undefined
  const held = recording.step(last.causedBy)?.before?.keys ?? {}
  const keys = Object.keys(last.after?.keys ?? {}).filter((key) => key in held && !(key in (last.before?.keys ?? {})))
  return keys.length === 0 ? undefined : { to: last.node as DhtId, keys: keys.slice(0, MAX_ANIMATED_KEYS) }
}

/** Returns the ring position at fraction `t` of the shorter arc between two identifiers. */
export function interpolateOnRing({ size }: RingLayout, from: DhtId, to: DhtId, t: number): number {
  const offset = ((to - from + 1.5 * size) % size) - size / 2
  return (from + offset * t + size) % size
}

/**
 * Returns the ring position at which a pointer's arrow ends at time `t` (0 to 1) of its animation from `old` to `next`.
 * The arrow starts at `node`. Its tip moves around the ring in the direction that does not pass `node`.
 */
export function interpolatePointerTarget(
  { size }: RingLayout,
  node: DhtId,
  old: DhtId | undefined,
  next: DhtId,
  isClockwise: boolean,
  t: number,
): number {
  const direction = isClockwise ? 1 : -1
  const distanceTo = (id: DhtId) => (direction * (id - node) + size) % size
  // If the pointer was nil before, it has no old target. The animation then starts halfway between the node and the new
  // target.
  const first = distanceTo(old ?? node) || distanceTo(next) / 2
  return (node + direction * (first + (distanceTo(next) - first) * t) + size) % size
}
