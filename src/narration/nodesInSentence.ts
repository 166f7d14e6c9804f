import type { Address } from '../engine/kernel/role.ts'
import type { Sentence } from '../engine/record/stepNote.ts'
import { joinSentences, nodeInSentence } from './sentence.ts'

/** Lists several nodes inside a sentence: "w1, w2 and w3". */
export const nodesInSentence = (names: readonly Address[]): Sentence =>
  joinSentences(names.map((name) => [nodeInSentence(name)]))
