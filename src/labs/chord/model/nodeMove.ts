import { groups } from 'd3-array'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../../narration/sentence.ts'
import { formatKeysBriefly } from '../../../problems/chord/ringText.ts'
import type { ChordActionInput } from '../../../protocols/chord/config.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { isLiveRingStatus, listStoredRingKeys, type RingSnapshot } from './ringSnapshot.ts'

/** A key that would get a new owner. */
interface KeyMove {
  readonly key: DhtId
  readonly from: DhtId
  readonly to: DhtId
}

/** If more keys than this move, the narration gives their number instead of listing them. */
const MAX_NAMED_KEYS = 3

/**
 * Returns the actions that move a node to a new identifier. Chord cannot change an identifier, so a new node joins at
 * `newId` and the old node leaves.
 *
 * The join comes first, while all pointers are still correct. This order also works for a ring with only one node.
 */
export function createActionsToChangeNodeId(
  { ids, statuses }: RingSnapshot,
  id: DhtId,
  newId: DhtId,
): ChordActionInput[] {
  const members = ids.filter((_, i) => statuses[i] === 'member')
  const before = members.findLast((member) => member < newId) ?? members.at(-1) ?? id
  return [
    { do: 'join', node: newId, via: before },
    { do: 'stabilize', node: newId },
    { do: 'stabilize', node: before },
    { do: 'leave', node: id },
  ]
}

/**
 * Returns the keys that get a new owner if the node moves. Keys that the node owns at both identifiers are not
 * included.
 */
export function findKeysReassignedByNodeMove(snapshot: RingSnapshot, id: DhtId, newId: DhtId): KeyMove[] {
  const { ids, statuses } = snapshot
  const before = ids.filter((_, i) => isLiveRingStatus(statuses[i]))
  const after = sortIdsAscending(before.map((item) => (item === id ? newId : item)))
  return sortIdsAscending(listStoredRingKeys(snapshot))
    .map((key) => ({ key, from: findKeyOwner(key, before) as DhtId, to: findKeyOwner(key, after) as DhtId }))
    .filter(({ from, to }) => to !== (from === id ? newId : from))
}

export function narrateNodeMove(id: DhtId, newId: DhtId, moves: readonly KeyMove[]): Sentence {
  const [first, second] = groups(moves, ({ to }) => to).map(([to, group]) => {
    const keys = group.map(({ key }) => key)
    const clause = `${formatKeysBriefly(keys, MAX_NAMED_KEYS)} ${keys.length === 1 ? 'moves' : 'move'}`
    return say`${changedValueInSentence(clause)} from node ${group[0]?.from ?? id} to node ${to}`
  })
  return say`Release to move node ${nodeInSentence(id)} to identifier ${newId}: ${first ?? 'no keys move'}${second ? say`, and ${second}` : ''}.`
}
