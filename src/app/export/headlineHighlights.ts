import type { TextRange } from './exportedScreen.ts'

/** Finds the parts of the headline that the visible narration highlights. */
export function findHeadlineHighlights(narration: Element | null, headline: string): TextRange[] {
  if (narration === null) return []
  const ranges: TextRange[] = []
  for (const mark of narration.querySelectorAll('mark')) {
    const text = mark.dataset.text
    if (!text) continue
    const before = document.createRange()
    before.setStart(narration, 0)
    before.setEndBefore(mark)
    // The narration shortens long words, so the mark's offset is approximate. Choose the nearest occurrence.
    const offset = before.toString().length
    const [start] = [headline.lastIndexOf(text, offset), headline.indexOf(text, offset)]
      .filter((index) => index >= (ranges.at(-1)?.[1] ?? 0))
      .sort((a, b) => Math.abs(a - offset) - Math.abs(b - offset))
    if (start !== undefined) ranges.push([start, start + text.length])
  }
  return ranges
}
