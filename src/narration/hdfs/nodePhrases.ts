import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, NAMENODE } from '../../protocols/mapreduce/state.ts'
import { nodeInSentence, say } from '../sentence.ts'

const isRoleName = (address: Address) =>
  address === MAPREDUCE_CLIENT || address === MAPREDUCE_MASTER || address === NAMENODE

/** Names a node at the start of a sentence: "The client", "Node w1". */
export const nodeAsSentenceSubject = (address: Address): Sentence =>
  isRoleName(address) ? say`The ${nodeInSentence(address)}` : say`Node ${nodeInSentence(address)}`

/** Names a node in the middle of a sentence: "the client", "w1". */
export const nodeAsSentenceObject = (address: Address): Sentence =>
  isRoleName(address) ? say`the ${nodeInSentence(address)}` : [nodeInSentence(address)]
