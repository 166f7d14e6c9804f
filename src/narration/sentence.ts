import type { Address } from '../engine/kernel/role.ts'
import type { Sentence, SentenceSegment } from '../engine/record/stepNote.ts'

/**
 * A template tag that builds a sentence from text, segments and other sentences: say`${nodeInSentence(50)} sends
 * ${messageInSentence('notify(50)')}`.
 */
export function say(strings: TemplateStringsArray, ...values: (SentenceSegment | Sentence | number)[]): Sentence {
  const sentence: SentenceSegment[] = []
  for (let i = 0; i < strings.length; i++) {
    const text = strings[i] as string
    if (text !== '') sentence.push(text)
    const value = values[i]
    if (value === undefined) continue
    if (typeof value === 'number') sentence.push(String(value))
    else if (isSentence(value)) for (const segment of value) sentence.push(segment)
    else sentence.push(value)
  }
  return sentence
}

function isSentence(value: SentenceSegment | Sentence): value is Sentence {
  return Array.isArray(value)
}

export const nodeInSentence = (address: Address): SentenceSegment => ({ node: address })
export const messageInSentence = (text: string): SentenceSegment => ({ call: text })
export const keyInSentence = (address: Address): SentenceSegment => ({ key: address })
export const changedValueInSentence = (text: string): SentenceSegment => ({ change: text })
export const wrongValueInSentence = (text: string): SentenceSegment => ({ wrong: text })
export const conditionInSentence = (text: string): SentenceSegment => ({ condition: text })

/** Joins items as "a, b and c". */
export const joinSentences = (items: readonly Sentence[]): Sentence =>
  items.flatMap((item, i) => (i === 0 ? item : [i === items.length - 1 ? ' and ' : ', ', ...item]))
