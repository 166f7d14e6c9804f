import { greatest } from 'd3-array'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../../narration/dht/sentences.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import type { ChordRingAnalysis } from '../../../protocols/chord/checks/ringSurvey.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { sidesOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'

const listStranded = ({ members, best }: ChordRingAnalysis): DhtId[] => members.filter((id) => best.get(id) === null)

/** Returns the members that can reach none of their successors. */
export const listStrandedNodes = (frame: ChordFrame): DhtId[] => sortIdsAscending(sidesOf(frame).flatMap(listStranded))

const have = (ids: readonly DhtId[]): string => (ids.length === 1 ? 'has' : 'have')

function describeSide(side: ChordRingAnalysis): Sentence {
  const [stranded, [cycle, ...others]] = [listStranded(side), side.cycles]
  if (others.length > 0) return say`${nodes(side.ring)} form ${side.cycles.length} rings`
  if (cycle === undefined) return say`${nodes(stranded)} ${have(stranded)} no reachable successor`
  // Without repair, the successor lists would close a ring that the successors themselves do not.
  const waiting = cycle.filter((id) => side.states.get(id)?.successor !== side.best.get(id))
  if (waiting.length > 0) return say`${nodes(waiting)} ${have(waiting)} an unreachable successor`
  const exception = stranded.length > 0 ? say` without ${nodes(stranded)}` : []
  return say`${nodes(sortIdsAscending(cycle))} ${cycle.length === 1 ? 'forms' : 'form'} a ring${exception}`
}

/** A short form of `describeDamagedRing`, for a sentence that is about something else. */
export function summarizeDamagedRing(frame: ChordFrame): Sentence {
  const [side, otherSide] = sidesOf(frame).filter(({ members }) => members.length > 0)
  const stranded = listStrandedNodes(frame)
  const gap = say`${nodes(stranded)} ${have(stranded)} no ${frame.networkPartition ? 'reachable' : 'live'} successor`
  const addition = stranded.length > 0 ? say`, and ${gap}` : []
  if (otherSide) return say`The network is partitioned${addition}.`
  const count = side?.cycles.length ?? 0
  if (count > 1) return say`There are ${count} separate rings${addition}.`
  return count === 1 ? say`A ring exists, but ${gap}.` : say`The ring is broken${addition}.`
}

/** Describes a network partition, a broken ring or separate rings. Returns undefined if there is one ring or no member. */
export function describeDamagedRing(frame: ChordFrame): Sentence | undefined {
  const sides = sidesOf(frame).filter(({ members }) => members.length > 0)
  const [side, otherSide] = sides
  if (side === undefined) return undefined
  if (sides.length > 2) return say`The network is ${changedValueInSentence('partitioned')} into ${sides.length} groups.`
  if (otherSide)
    return say`The network is ${changedValueInSentence('partitioned')}: ${describeSide(side)}, and ${describeSide(otherSide)}.`
  if (side.cycles.length > 1) {
    const largest = greatest(side.cycles, ({ length }) => length) ?? []
    const rest = side.ring.filter((id) => !largest.includes(id))
    return say`There are ${wrongValueInSentence(`${side.cycles.length} separate rings`)}. No successor leads from the ring of ${nodes(sortIdsAscending(largest))} to ${nodes(rest)}.`
  }
  const stranded = listStranded(side)
  const [first] = stranded
  if (first === undefined) return undefined
  const gap = say`${nodes(stranded)} ${have(stranded)} no ${frame.networkPartition ? 'reachable' : 'live'} successor`
  if (side.cycles.length > 0) return say`A ring exists, but ${gap}.`
  const successor = side.states.get(first)?.successor as DhtId
  const hint = frame.status(successor) === 'crashed' ? say` It still points to the crashed ${node(successor)}.` : []
  return say`The ring is ${wrongValueInSentence('broken')}: ${gap}.${stranded.length === 1 ? hint : []}`
}
