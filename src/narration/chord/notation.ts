import type { Notation } from '../../engine/record/notation.ts'
import { type Sentence, type SentenceSegment, sentenceToText } from '../../engine/record/stepNote.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import {
  type DhtNotation,
  findNotationPrefixes,
  insertNotationPrefixes,
  writeInNotation,
} from '../../protocols/dht/notation.ts'

/** Components compare notations by identity. */
const notations = new WeakMap<DhtNotation, Notation>()

export const chordNotationOf = ({ notation }: Pick<ChordConfig, 'notation'>): Notation | undefined =>
  notation && getOrCompute(notations, notation, () => createNotation(notation))

function createNotation(notation: DhtNotation): Notation {
  const { nodePrefix = '', keyPrefix = '' } = notation
  return {
    formatNode: (node) => `${nodePrefix}${node}`,
    formatKey: (key) => `${keyPrefix}${key}`,
    write: (text) => writeInNotation(text, notation),
    writeWithNames: (text) => insertNotationPrefixes(text, findNotationPrefixes(text, notation, true)),
    writeSentence: (sentence) => writeSentence(sentence, notation),
  }
}

/** A number and the words that explain it may be in different segments, so the whole text is searched. */
function writeSentence(sentence: Sentence, notation: DhtNotation): Sentence {
  const prefixes = findNotationPrefixes(sentenceToText(sentence), notation, true)
  return sentence.map((segment, i): SentenceSegment => {
    const end = sentenceToText(sentence.slice(0, i + 1)).length
    const write = (text: string) => insertNotationPrefixes(text, prefixes, end - text.length)
    // A chip needs no noun to be recognized.
    const writeChip = (id: string, letter = '') => `${prefixes.get(end - id.length) ?? letter}${id}`
    if (typeof segment === 'string') return write(segment)
    if ('label' in segment) return segment
    if ('node' in segment) return { ...segment, label: writeChip(`${segment.node}`, notation.nodePrefix) }
    if ('key' in segment) return { ...segment, label: writeChip(`${segment.key}`, notation.keyPrefix) }
    if ('call' in segment) return { ...segment, label: writeInNotation(segment.call, notation) }
    if ('condition' in segment) return { condition: write(segment.condition) }
    return 'change' in segment ? { change: write(segment.change) } : { wrong: write(segment.wrong) }
  })
}
