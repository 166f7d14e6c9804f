import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordFrame } from '../typedRun.ts'

const COUNTS = ['no ring', 'one ring', 'two rings', 'three rings'] as const

/**
 * Formats the number of rings, such as "two rings". A ring is a cycle found by following each node's first live
 * successor.
 */
export function formatRingCount(frame: ChordFrame): string {
  const { live, cycles } = analyzeChordRing(frame)
  if (live.length === 0) return 'no live nodes'
  return COUNTS[cycles.length] ?? `${cycles.length} rings`
}

/** At most this many members of a ring are listed. A longer list would not fit in a table cell. */
const MAX_LISTED_MEMBERS = 12

/** Lists the members of each ring, such as "25 → 60 → 25". */
export function formatRingMembers(frame: ChordFrame): string {
  return analyzeChordRing(frame)
    .cycles.map((cycle) => {
      const more = cycle.length > MAX_LISTED_MEMBERS ? ['…'] : []
      return [...cycle.slice(0, MAX_LISTED_MEMBERS), ...more, cycle[0]].join(' → ')
    })
    .join('; ')
}

/** Returns whether the nodes that have joined form no ring, or more than one. */
export function isRingBroken(frame: ChordFrame): boolean {
  const { members, cycles } = analyzeChordRing(frame)
  return members.length > 0 && cycles.length !== 1
}

/** Whether the successor lists of several live nodes form no ring. */
export function hasChordRingGap(frame: ChordFrame): boolean {
  const { members, cycles } = analyzeChordRing(frame)
  return members.length > 1 && cycles.length === 0
}
