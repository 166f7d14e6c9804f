import type { RunResultSnapshot } from '../../../engine/run/runFacts.ts'
import { countLetterInParts, LETTER_COUNT_LINES } from './letterCount.ts'
import { divideAndConquerUrlCodec } from './urlState.ts'

/**
 * Returns the results that a lecture's headlines about this page are checked against. The result of a phase that has
 * not run yet is null.
 */
export async function divideAndConquerFacts(urlState: string): Promise<RunResultSnapshot> {
  const { phase, workers, letter } = divideAndConquerUrlCodec.read(urlState)
  const { parts, total } = countLetterInParts(LETTER_COUNT_LINES, letter, workers)
  return {
    letter,
    lines: parts.map(({ lines }) => lines.length),
    counts: phase === 'partition' ? null : parts.map(({ count }) => count),
    total: phase === 'combine' ? total : null,
  }
}
