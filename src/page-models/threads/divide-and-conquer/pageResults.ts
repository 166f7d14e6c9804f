import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { countLetterInParts, SAMPLE_TEXT_FOR_LETTER_COUNT } from './letterCount.ts'
import { divideAndConquerUrlCodec } from './urlState.ts'

/**
 * Computes this page's results, which are used to verify a lecture's headlines about the page. The result of a phase
 * that has not run yet is null.
 */
export async function computeDivideAndConquerPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { phase, workers, letter } = divideAndConquerUrlCodec.read(urlState)
  const { parts, total } = countLetterInParts(SAMPLE_TEXT_FOR_LETTER_COUNT, letter, workers)
  return {
    letter,
    lines: parts.map(({ lines }) => lines.length),
    counts: phase === 'partition' ? null : parts.map(({ count }) => count),
    total: phase === 'combine' ? total : null,
  }
}
