import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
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

/** Without a job, the figure draws a program on a datanode's machine as "Client on w1", apart from that datanode. */
export function isClientOnDatanode(address: Address, world: World | undefined): boolean {
  const config = world?.config as MapReduceConfig | undefined
  return !isRoleName(address) && config !== undefined && config.input === undefined
}

/** Names a node that reads or writes a file, at the start of a sentence: "The client", "The client on w1". */
export const clientAsSentenceSubject = (address: Address, world: World | undefined): Sentence =>
  isClientOnDatanode(address, world) ? say`The client on ${nodeInSentence(address)}` : nodeAsSentenceSubject(address)

/** Names a node that reads or writes a file, in the middle of a sentence: "the client", "the client on w1". */
export const clientAsSentenceObject = (address: Address, world: World | undefined): Sentence =>
  isClientOnDatanode(address, world) ? say`the client on ${nodeInSentence(address)}` : nodeAsSentenceObject(address)
