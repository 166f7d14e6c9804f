// The facts of a whole frame, with which the card and the builder's sentences compare a node's pointers.
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { analyzePartitionSides } from '../../../protocols/chord/checks/partitionSides.ts'
import type { ChordRingAnalysis } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState, PendingChordRequest } from '../../../protocols/chord/messages.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { countIdsBelow, type DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'
import { listJoinedChordNodes } from './contacts.ts'

const membersOfFrames = new WeakMap<ChordFrame, readonly DhtId[]>()
const sidesOfFrames = new WeakMap<ChordFrame, readonly ChordRingAnalysis[]>()

/** Returns the live nodes that have a successor, in ascending order. */
export const membersOf = (frame: ChordFrame): readonly DhtId[] =>
  getOrCompute(membersOfFrames, frame, () => listJoinedChordNodes(frame))

export const sidesOf = (frame: ChordFrame): readonly ChordRingAnalysis[] =>
  getOrCompute(sidesOfFrames, frame, () => analyzePartitionSides(frame))

export const configOf = (frame: ChordFrame): ChordConfig => frame.config as ChordConfig

export const stateOf = (frame: ChordFrame, id: DhtId): ChordState => frame.state(id) as ChordState

export const findMemberBefore = (members: readonly DhtId[], id: DhtId): DhtId | undefined =>
  members.at(countIdsBelow(id, members) - 1)

/** Returns the member that follows an identifier, or a later member if `skipped` is above 0. */
export const findMemberAfter = (members: readonly DhtId[], id: DhtId, skipped = 0): DhtId | undefined =>
  members[(countIdsBelow(id + 1, members) + skipped) % members.length]

/** The reason why a node cannot answer. It completes "Node 21 …". */
export type Absence = 'has crashed' | 'has left' | 'is unreachable'

/** Returns undefined if `other` can answer `self`, or if the scenario has no such node. */
export function findAbsence(frame: ChordFrame, self: DhtId, other: DhtId | null): Absence | undefined {
  const status = other === null ? undefined : frame.status(other)
  if (other === null || status === undefined) return undefined
  if (status !== 'up') return status === 'crashed' ? 'has crashed' : 'has left'
  return areSeparatedByPartition(frame.networkPartition, self, other) ? 'is unreachable' : undefined
}

export const isFingerRequest = (request: PendingChordRequest): boolean =>
  request.for === 'hop' && request.query.do === 'finger'

/** Returns a request that will time out. It ignores finger lookups, of which every node makes several after a crash. */
export const findRequestToAbsentNode = (frame: ChordFrame, id: DhtId): PendingChordRequest | undefined =>
  stateOf(frame, id).waiting?.find((request) => !isFingerRequest(request) && findAbsence(frame, id, request.to))
