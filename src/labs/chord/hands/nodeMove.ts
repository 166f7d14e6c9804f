import { groups } from 'd3-array'
import { changeSegment, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { keysOf, type RingGround } from '../picture/ground.ts'

/** A key that would get a new owner. */
interface KeyMove {
  readonly key: DhtId
  readonly from: DhtId
  readonly to: DhtId
}

/** With more keys, the narration gives their number instead of listing them. */
const MOST_NAMED = 3
const LIST = new Intl.ListFormat('en-GB')

/**
 * Chord cannot change an identifier, so the node joins under the new identifier and leaves under the old one. It joins
 * first, while all pointers are correct. This order also lets the only node of a ring move.
 */
export function moveActions({ ids, statuses }: RingGround, id: DhtId, place: DhtId): ScenarioAction[] {
  const members = ids.filter((_, i) => statuses[i] === 'member')
  const before = members.findLast((one) => one < place) ?? members.at(-1) ?? id
  return [
    { do: 'join', node: place, via: before },
    { do: 'stabilize', node: place },
    { do: 'stabilize', node: before },
    { do: 'leave', node: id },
  ]
}

/**
 * Returns the keys that get a new owner if the node moves. Keys that the node owns at both identifiers are not
 * included.
 */
export function keyMoves(ground: RingGround, id: DhtId, place: DhtId): KeyMove[] {
  const { ids, statuses } = ground
  const before = ids.filter((_, i) => statuses[i] === 'member' || statuses[i] === 'joining')
  const after = sortIdsAscending(before.map((one) => (one === id ? place : one)))
  return sortIdsAscending(keysOf(ground))
    .map((key) => ({ key, from: findKeyOwner(key, before) as DhtId, to: findKeyOwner(key, after) as DhtId }))
    .filter(({ from, to }) => to !== (from === id ? place : from))
}

export function moveSentence(id: DhtId, place: DhtId, moves: readonly KeyMove[]): Sentence {
  const [first, second] = groups(moves, ({ to }) => to).map(([to, own]) => {
    const keys = LIST.format(own.slice(0, MOST_NAMED).map(({ key }) => String(key)))
    const what =
      own.length === 1 ? `key ${keys} moves` : own.length > MOST_NAMED ? `${own.length} keys move` : `keys ${keys} move`
    return say`${changeSegment(what)} from node ${own[0]?.from ?? id} to node ${to}`
  })
  return say`Release to move node ${nodeSegment(id)} to identifier ${place}: ${first ?? 'no keys move'}${second ? say`, and ${second}` : ''}.`
}
