import type { TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'

/**
 * Puts each bar into the first adjacent slots that are free when the bar begins.
 *
 * @returns The bars, and the gaps in which a slot stayed empty between two bars.
 */
export function assignTimeChartSlots(unplaced: readonly TimeChartBar[]) {
  const ends_s: number[] = []
  const gaps: { from_s: number; to_s: number; slot: number }[] = []
  const bars = unplaced.map((bar): TimeChartBar => {
    const { from_s, to_s } = bar
    const span = Math.ceil(bar.span ?? 1)
    const slot = [...ends_s, 0].findIndex((_, i) => ends_s.slice(i, i + span).every((end_s) => end_s <= from_s))
    for (let i = slot; i < slot + span; i++) {
      gaps.push({ from_s: ends_s[i] ?? from_s, to_s: from_s, slot: i })
      ends_s[i] = to_s
    }
    return { ...bar, slot }
  })
  return { bars, gaps }
}
