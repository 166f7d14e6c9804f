import type { Address } from '../kernel/role.ts'
import type { Sentence } from './stepNote.ts'

/**
 * How a scenario writes its nodes and keys, such as N80 and K42. Runs, stories and headlines use plain identifiers, and
 * get the notation only where they are shown. Writing a text twice changes nothing more.
 */
export interface Notation {
  formatNode(node: Address): string
  formatKey(key: Address): string
  /** Writes the nodes and keys of a label or a caption. */
  write(text: string): string
  /** Also gives each node or key that has a name that name at its first mention, as in "key index.html = 42". */
  writeWithNames(text: string): string
  /** Like `writeWithNames`, for a sentence with chips and highlights. */
  writeSentence(sentence: Sentence): Sentence
}

export const PLAIN_NOTATION: Notation = {
  formatNode: String,
  formatKey: String,
  write: (text) => text,
  writeWithNames: (text) => text,
  writeSentence: (sentence) => sentence,
}
