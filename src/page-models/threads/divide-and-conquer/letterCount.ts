import { createArray } from '../../../engine/text/collections.ts'
import { sumOfField } from '../../../protocols/collections.ts'

/** The work to divide: the opening of Charles Dickens's "A Tale of Two Cities" (1859), one clause per line. */
export const SAMPLE_TEXT_FOR_LETTER_COUNT: readonly string[] = [
  'It was the best of times,',
  'it was the worst of times,',
  'it was the age of wisdom,',
  'it was the age of foolishness,',
  'it was the epoch of belief,',
  'it was the epoch of incredulity',
]

/** One worker's part of the work, and its partial result. */
interface LetterCountPart {
  readonly lines: readonly string[]
  readonly count: number
}

export interface PartialAndTotalLetterCounts {
  readonly parts: readonly LetterCountPart[]
  /** The sum of the partial results. */
  readonly total: number
}

export const matchesLowercaseLetter = (character: string, letter: string): boolean => character.toLowerCase() === letter

/** Partitions the lines evenly among the workers, counts a lowercase letter in each part, and combines the counts. */
export function countLetterInParts(
  lines: readonly string[],
  letter: string,
  workers: number,
): PartialAndTotalLetterCounts {
  const firstLineOf = (worker: number) => Math.ceil((worker * lines.length) / workers)
  const parts = createArray(workers, (worker) => {
    const part = lines.slice(firstLineOf(worker), firstLineOf(worker + 1))
    return {
      lines: part,
      count: Array.from(part.join('')).filter((character) => matchesLowercaseLetter(character, letter)).length,
    }
  })
  return { parts, total: sumOfField(parts, 'count') }
}
