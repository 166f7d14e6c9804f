import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { surveyRing } from '../../../protocols/chord/survey.ts'

const COUNTS = ['no ring', 'one ring', 'two rings', 'three rings'] as const

/** Formats the number of cycles that the best successors form, such as "two rings". */
export function ringsWords(frame: Frame<unknown>): string {
  const { live, cycles } = surveyRing(frame as World<ChordState>)
  if (live.length === 0) return 'no live nodes'
  return COUNTS[cycles.length] ?? `${cycles.length} rings`
}

/** A longer list of members is not useful in a table. */
const MOST_MEMBERS = 12

/** Lists the members of each ring, such as "25 → 60 → 25". */
export function ringMembers(frame: Frame<unknown>): string {
  const { cycles } = surveyRing(frame as World<ChordState>)
  return cycles
    .map((cycle) => {
      const more = cycle.length > MOST_MEMBERS ? ['…'] : []
      return [...cycle.slice(0, MOST_MEMBERS), ...more, cycle[0]].join(' → ')
    })
    .join('; ')
}

/** Returns whether the nodes that have joined form no ring, or more than one. */
export function isBroken(frame: Frame<unknown>): boolean {
  const { members, cycles } = surveyRing(frame as World<ChordState>)
  return members.length > 0 && cycles.length !== 1
}
