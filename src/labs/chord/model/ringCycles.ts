import type { Frame } from '../../../engine/record/frame.ts'
import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'

const COUNTS = ['no ring', 'one ring', 'two rings', 'three rings'] as const

/**
 * Formats the number of rings, such as "two rings". A ring is a cycle found by following each node's first live
 * successor.
 */
export function formatRingCount(frame: Frame<ChordState>): string {
  const { live, cycles } = analyzeChordRing(frame)
  if (live.length === 0) return 'no live nodes'
  return COUNTS[cycles.length] ?? `${cycles.length} rings`
}

/** At most this many members of a ring are listed. A longer list would not fit in a table cell. */
const MAX_LISTED_MEMBERS = 12

/** Lists the members of each ring, such as "25 → 60 → 25". */
export function formatRingMembers(frame: Frame<ChordState>): string {
  const { cycles } = analyzeChordRing(frame)
  return cycles
    .map((cycle) => {
      const more = cycle.length > MAX_LISTED_MEMBERS ? ['…'] : []
      return [...cycle.slice(0, MAX_LISTED_MEMBERS), ...more, cycle[0]].join(' → ')
    })
    .join('; ')
}

/** Returns whether the nodes that have joined form no ring, or more than one. */
export function isRingBroken(frame: Frame<ChordState>): boolean {
  const { members, cycles } = analyzeChordRing(frame)
  return members.length > 0 && cycles.length !== 1
}
