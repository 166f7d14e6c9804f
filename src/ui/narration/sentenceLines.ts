// Estimates how a paragraph of the narration wraps, so that no step has to measure it.
import { type Sentence, type SentenceSegment, sentenceToText } from '../../engine/record/stepNote.ts'
import { estimateTextWidth } from '../../scene/graphics/fitText.ts'

/** The width of the narration's serif font, relative to the font of the figures. */
const SERIF_WIDTH = 0.875
/** An estimate can be this much too low. A line that is too long would add a line to the paragraph. */
const SAFETY_MARGIN = 1.03

/** A word, with the characters that stay on its line. Widths are in em. */
interface Word {
  width: number
  endsSentence: boolean
}

export const SPACE_BETWEEN_SENTENCES = /(?<=[.?!]”?) (?=\p{Lu}|$)/u

/** A chip stays on the line of its noun. */
export const NOUN_OF_NODE = /\b(node|datanode|replica|worker|agent|client) $/i

/** A longer highlight may wrap, because it might not fit in a window that is 320 px wide. */
export const MAX_UNBROKEN_LENGTH = 28

const measureText = (text: string): number => estimateTextWidth(text, SERIF_WIDTH)

/** Returns the width of a segment that never wraps, as in `Narration.module.css`. */
function measureBox(segment: SentenceSegment, isFirstMention: boolean): number | undefined {
  if (typeof segment === 'string') return undefined
  const text = sentenceToText([segment])
  if ('node' in segment) return isFirstMention ? Math.max(1.25, estimateTextWidth(text, 0.62) + 0.47) : undefined
  if ('call' in segment) return estimateTextWidth(text, 0.8, 'code') + 0.55
  if ('change' in segment && text.length <= MAX_UNBROKEN_LENGTH) return measureText(text) + 0.24
  return 'key' in segment ? estimateTextWidth(String(segment.key), 0.83) + 1.14 : undefined
}

function listWords(sentence: Sentence): Word[] {
  let word: Word = { width: 0, endsSentence: false }
  const words = [word]
  const startWord = (endsSentence: boolean) => {
    word.endsSentence = endsSentence
    word = { width: 0, endsSentence: false }
    words.push(word)
  }
  const nodeOf = (segment: SentenceSegment) =>
    typeof segment === 'object' && 'node' in segment ? segment.node : undefined
  for (const [i, segment] of sentence.entries()) {
    const box = measureBox(segment, sentence.findIndex((other) => nodeOf(other) === nodeOf(segment)) === i)
    if (box !== undefined) {
      word.width += box
      continue
    }
    const isBeforeChip = nodeOf(sentence[i + 1] ?? '') !== undefined
    const bindNoun = (text: string) => (isBeforeChip ? text.replace(NOUN_OF_NODE, '$1\u00a0') : text)
    const parts =
      typeof segment === 'string' ? bindNoun(segment).split(SPACE_BETWEEN_SENTENCES) : [sentenceToText([segment])]
    if (typeof segment === 'object' && nodeOf(segment) === undefined) word.width += 0.24
    for (const [j, part] of parts.entries()) {
      if (j > 0) startWord(true)
      for (const [k, text] of part.split(' ').entries()) {
        if (k > 0) startWord(false)
        word.width += measureText(text)
      }
    }
  }
  return words
}

/** @param breaks for each gap between two sentences, whether a new line starts there. */
function countLines(words: readonly Word[], lineWidth: number, breaks: readonly boolean[]): number {
  const space = measureText(' ')
  let [lines, used, gap] = [1, -space, 0]
  for (const { width, endsSentence } of words) {
    if (used > 0 && used + space + width > lineWidth) [lines, used] = [lines + 1, -space]
    used += space + width
    if (endsSentence && breaks[gap++]) [lines, used] = [lines + 1, -space]
  }
  return lines
}

export interface SentenceLines {
  /** The largest number of lines that the paragraph can have. */
  readonly maxCount: number
  /** For each gap between two sentences, whether a new line starts there. */
  readonly breaks: readonly boolean[]
}

/** Starts each sentence on a new line, unless that makes the paragraph taller. `lineWidth` is in em. */
export function planSentenceLines(sentence: Sentence, lineWidth: number): SentenceLines {
  const words = listWords(sentence)
  const safeWidth = lineWidth / SAFETY_MARGIN
  const count = countLines(words, lineWidth, [])
  const breaks: boolean[] = []
  for (const { endsSentence } of words)
    if (endsSentence) breaks.push(countLines(words, safeWidth, [...breaks, true]) <= count)
  return { maxCount: countLines(words, safeWidth, breaks), breaks }
}
