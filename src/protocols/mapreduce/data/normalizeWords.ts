/**
 * Matches a simple word: ASCII letters and digits, with optional punctuation before and after them. Such words do not
 * need the slow `Intl.Segmenter`.
 */
export const ASCII_WORD_PATTERN = /^[!-/:-@[-`{-~]*([A-Za-z0-9]+)[!-/:-@[-`{-~]*$/

/** `Intl.Segmenter` copies the whole text for each word, so it is given at most this many characters at a time. */
export const MAX_SEGMENTER_INPUT_LENGTH = 1000
/**
 * Divides a long text into chunks of at most `MAX_SEGMENTER_INPUT_LENGTH` characters. If possible, a chunk ends after a
 * punctuation mark, so that no word is cut in two.
 */
export const SEGMENTER_CHUNK_PATTERN = new RegExp(
  `[^]{0,${MAX_SEGMENTER_INPUT_LENGTH - 1}}(?:[-+*/=<>()[\\]{}|!?、。！？]|[,;，；](?!\\p{N}))|[^]{1,${MAX_SEGMENTER_INPUT_LENGTH}}`,
  'gu',
)

let segmenter: Intl.Segmenter | undefined

/**
 * Splits a whitespace-delimited token into lowercase words without punctuation: "Rose," gives "rose", and "well-known"
 * gives two words. In languages without spaces, the dictionaries of the browser or Node.js determine the words.
 */
export function splitIntoNormalizedWords(text: string): readonly string[] {
  const simple = ASCII_WORD_PATTERN.exec(text)?.[1]
  if (simple !== undefined) return [simple.toLowerCase()]
  segmenter ??= new Intl.Segmenter('en', { granularity: 'word' })
  const words: string[] = []
  for (const part of text.length > MAX_SEGMENTER_INPUT_LENGTH ? (text.match(SEGMENTER_CHUNK_PATTERN) ?? []) : [text]) {
    for (const { segment, isWordLike } of segmenter.segment(part)) {
      // Unicode treats _ as part of a word, but texts use it for emphasis, as in _so_.
      const word = isWordLike ? segment.replace(/^_+|_+$/g, '').toLowerCase() : ''
      if (word !== '') words.push(word)
    }
  }
  return words
}
