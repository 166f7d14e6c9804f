import type { FrameDataSource } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'

/** A step at which a node becomes a member or stops being one. */
interface MembershipChange {
  readonly step: number
  readonly member: boolean
}

/** The membership changes in the part of a recording that has been scanned so far. */
interface Memberships {
  scannedSteps: number
  readonly changes: Map<DhtId, MembershipChange[]>
}

const cache = new WeakMap<FrameDataSource<unknown>, Memberships>()

/**
 * Returns whether a node is a member of the ring. A node becomes a member once it has a successor and a predecessor. It
 * stays a member if it later loses its predecessor.
 *
 * A member without a predecessor has the same state as a joining node. To tell them apart, this function scans the
 * earlier steps.
 */
export function isRingMember({ recording, cursor }: ChordFrame, id: DhtId): boolean {
  const changes = membershipsOf(recording, cursor).changes.get(id)
  return changes?.findLast(({ step }) => step <= cursor)?.member ?? wasInitialMember(recording, id)
}

function membershipsOf(recording: FrameDataSource<unknown>, cursor: number): Memberships {
  const memberships = getOrCompute(cache, recording, () => ({
    scannedSteps: 0,
    changes: new Map<DhtId, MembershipChange[]>(),
  }))
  const { changes } = memberships
  while (memberships.scannedSteps < cursor) {
    const step = recording.step(++memberships.scannedSteps)
    if (step?.after === undefined || step.node === null) continue
    const id = step.node as DhtId
    const before = changes.get(id)?.at(-1)?.member ?? wasInitialMember(recording, id)
    const { successor, predecessor } = step.after as ChordState
    const hasBothNeighbors = successor === id || (successor !== null && predecessor !== null)
    const member = hasBothNeighbors || (before && successor !== null)
    if (member !== before) changes.set(id, [...(changes.get(id) ?? []), { step: step.index, member }])
  }
  return memberships
}

/** The nodes of the initial ring are members. */
function wasInitialMember(recording: FrameDataSource<unknown>, id: DhtId): boolean {
  const state = recording.stateAt(id, 0) as ChordState | undefined
  return state !== undefined && state.successor !== null
}
