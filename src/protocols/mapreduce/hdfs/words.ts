import { type Address, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import { CLIENT, MASTER, NAMENODE } from '../state.ts'

const isRoleName = (address: Address) => address === CLIENT || address === MASTER || address === NAMENODE

/** A node at the start of a sentence: "The client", "Node w1". */
export const asSubject = (address: Address): Sentence =>
  isRoleName(address) ? say`The ${nodeSegment(address)}` : say`Node ${nodeSegment(address)}`

/** A node inside a sentence: "the client", "w1". */
export const asObject = (address: Address): Sentence =>
  isRoleName(address) ? say`the ${nodeSegment(address)}` : [nodeSegment(address)]
