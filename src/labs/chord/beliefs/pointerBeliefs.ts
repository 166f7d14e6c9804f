import { range } from 'd3-array'
import { findSideOfNode } from '../../../protocols/chord/checks/partitionSides.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordMessage, ChordState, PendingChordRequest } from '../../../protocols/chord/messages.ts'
import { fingerStart } from '../../../protocols/chord/node/fixFingers.ts'
import { chordRequestsHaveTimeouts } from '../../../protocols/chord/settings.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { Belief } from '../../../scene/beliefs.ts'
import { formatFingerNumberRange, groupFingersByTarget } from '../model/fingerRows.ts'
import { formatKeysAfter } from '../model/nodeText.ts'
import { findAbsence, findMemberAfter, findMemberBefore, membersOf, sidesOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'

/** A row of the card, with the nodes that it names. */
export interface PointerBelief extends Belief<ChordState> {
  readonly targets: readonly DhtId[]
}

const MAX_LISTED_NODES = 4
const PREDECESSOR_CHECKS: readonly PendingChordRequest['for'][] = ['checkPredecessor', 'rectify']
const SUCCESSOR_CHECKS: readonly PendingChordRequest['for'][] = ['stabilize', 'update']

export const isPredecessorCheck = (request: PendingChordRequest): boolean => PREDECESSOR_CHECKS.includes(request.for)

function formatNodes(ids: readonly DhtId[]): string {
  const more = ids.length > MAX_LISTED_NODES ? ` and ${ids.length - MAX_LISTED_NODES} more` : ''
  return `${ids.length === 1 ? 'node' : 'nodes'} ${ids.slice(0, MAX_LISTED_NODES).join(', ')}${more}`
}

/** Returns "node 21 has crashed" for the first of the nodes that cannot answer. */
export function describeAbsence(frame: ChordFrame, self: DhtId, ids: readonly DhtId[]): string | undefined {
  const absent = ids.find((id) => findAbsence(frame, self, id))
  return absent === undefined ? undefined : `node ${absent} ${findAbsence(frame, self, absent)}`
}

/** A pointer is not marked as wrong while the message that corrects it is in flight. */
const isToldOfDeparture = (frame: ChordFrame, self: DhtId): boolean =>
  frame.inFlight.some(({ to, message }) => to === self && (message as ChordMessage).kind === 'leaving')

/** Stabilization links two nodes only if they can communicate, and if they are not on two separate rings. */
function canBeLinked(frame: ChordFrame, self: DhtId, other: DhtId | undefined): boolean {
  const side = findSideOfNode(sidesOf(frame), self)
  if (other === undefined || !side?.states.has(other)) return false
  const [own, others] = [self, other].map((id) => side.cycles.find((cycle) => cycle.includes(id)))
  return side.cycles.length > 0 && (own === undefined || others === undefined || own === others)
}

export function createSuccessorBelief(state: ChordState, self: DhtId, config: ChordConfig): PointerBelief {
  const list = successorListOf(state)
  const listRight = (frame: ChordFrame) => list.map((_, i) => findMemberAfter(membersOf(frame), self, i) ?? self)
  return {
    subject: config.successors > 1 ? 'Successors' : 'Successor',
    believed: list.length === 0 ? 'unknown' : formatNodes(list),
    targets: list,
    findTruth(frame) {
      if (isToldOfDeparture(frame, self)) return undefined
      const missing = listRight(frame).find((id, i) => id !== list[i])
      return describeAbsence(frame, self, list) ?? (missing === undefined ? undefined : formatNodes(listRight(frame)))
    },
    findCorrection(frame) {
      if (findAbsence(frame, self, state.successor)) {
        const hasFallback = chordRequestsHaveTimeouts(config) && list.some((id) => !findAbsence(frame, self, id))
        const isChecking = state.waiting?.some(
          (one) => one.to === state.successor && SUCCESSOR_CHECKS.includes(one.for),
        )
        return hasFallback ? (isChecking ? 'the timeout' : 'a timeout in stabilize()') : undefined
      }
      const right = listRight(frame)
      const missing = right.find((id, i) => id !== list[i])
      if (!describeAbsence(frame, self, list) && !canBeLinked(frame, self, missing)) return undefined
      return config.variant === 'paper' && right[0] === list[0] ? 'reconcile()' : 'stabilize()'
    },
  }
}

/** Returns the beliefs about the predecessor and about the node's keys, which follow from the predecessor. */
export function createPredecessorBeliefs(state: ChordState, self: DhtId, config: ChordConfig): PointerBelief[] {
  const { predecessor } = state
  if (predecessor === null)
    return ['Predecessor', 'Owns'].map((subject) => ({ subject, believed: 'unknown', targets: [] }))
  const findRight = (frame: ChordFrame) => findMemberBefore(membersOf(frame), self) ?? self
  const ifWrong = (frame: ChordFrame, describe: (id: DhtId) => string) =>
    findRight(frame) === predecessor || isToldOfDeparture(frame, self) ? undefined : describe(findRight(frame))
  function findCorrection(frame: ChordFrame): string | undefined {
    if (!findAbsence(frame, self, predecessor))
      return canBeLinked(frame, self, findRight(frame)) ? `notify(${findRight(frame)})` : undefined
    if (state.waiting?.some(isPredecessorCheck)) return 'the timeout'
    if (!chordRequestsHaveTimeouts(config)) return undefined
    return config.variant === 'corrected' ? 'a timeout after notify()' : 'check_predecessor()'
  }
  const formatKeys = (after: DhtId) => formatKeysAfter(after, self, 2 ** config.bits)
  return [
    {
      subject: 'Predecessor',
      believed: `node ${predecessor}`,
      targets: [predecessor],
      findTruth: (frame) =>
        isToldOfDeparture(frame, self)
          ? undefined
          : (describeAbsence(frame, self, [predecessor]) ?? ifWrong(frame, (id) => `node ${id}`)),
      findCorrection,
    },
    {
      subject: 'Owns',
      believed: formatKeys(predecessor),
      targets: [],
      findTruth: (frame) => ifWrong(frame, formatKeys),
      findCorrection: (frame) =>
        canBeLinked(frame, self, findRight(frame)) ? `notify(${findRight(frame)})` : undefined,
    },
  ]
}

/** Returns one belief for each run of fingers that point to the same node. */
export function createFingerBeliefs({ fingers }: ChordState, self: DhtId, config: ChordConfig): PointerBelief[] {
  if (config.routing !== 'finger') return []
  if (fingers.length === 0) return [{ subject: 'Fingers', believed: 'unknown', targets: [] }]
  const firstFinger = config.firstFinger ?? 0
  return groupFingersByTarget(fingers.map((after, i) => ({ i, before: after, after }))).map((group) => ({
    subject: `${group.first === group.last ? 'Finger' : 'Fingers'} ${formatFingerNumberRange(group, firstFinger)}`,
    believed: `node ${group.to}`,
    targets: [group.to],
    findTruth(frame) {
      const absence = describeAbsence(frame, self, [group.to])
      if (absence) return absence
      // A node beyond a partition would be of no use as a finger.
      const members = frame.networkPartition ? (findSideOfNode(sidesOf(frame), self)?.members ?? []) : membersOf(frame)
      const findRight = (i: number) => findKeyOwner(fingerStart(self, i, 2 ** config.bits), members) ?? group.to
      const wrong = range(group.first, group.last + 1).find((i) => findRight(i) !== group.to)
      if (wrong === undefined) return undefined
      return `node ${findRight(wrong)}${group.first === group.last ? '' : ` for finger ${wrong + firstFinger}`}`
    },
    // A finger lookup follows the successors, so it finds the right node only on a single ring.
    findCorrection: (frame) =>
      findSideOfNode(sidesOf(frame), self)?.cycles.length === 1 ? 'fix_fingers()' : undefined,
  }))
}
