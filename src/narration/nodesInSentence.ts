import type { Address, Sentence } from '../engine/kernel/role.ts'
import { nodeInSentence } from '../engine/kernel/role.ts'
import { joinSentences } from './joinSentences.ts'

/** Lists several nodes inside a sentence: "w1, w2 and w3". */
export const nodesInSentence = (names: readonly Address[]): Sentence =>
  joinSentences(names.map((name) => [nodeInSentence(name)]))
