import { ringsWords } from '../picture/rings.ts'
import { type Comparison, cursorOf, standingsOf } from './comparison.ts'
import { areRingsBroken, brokenWords, type Said } from './sentences.ts'

/** Returns the number of rings and the violated invariants of each variant at a position. */
export function saidAt(comparison: Comparison, position: number): Said[] {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(cursorOf(comparison, index, position))
    const standings = standingsOf(comparison, column, frame)
    return {
      variant: column.variant,
      rings: ringsWords(frame),
      ringsBroken: areRingsBroken(standings),
      broken: brokenWords(standings),
    }
  })
}
