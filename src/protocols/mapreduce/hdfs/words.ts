import { type Address, node, type Sentence, say } from '../../../engine/kernel/role.ts'
import { CLIENT, MASTER, NAMENODE } from '../state.ts'

const isRoleName = (address: Address) => address === CLIENT || address === MASTER || address === NAMENODE

/** A node at the start of a sentence: "The client", "Node w1". */
export const asSubject = (address: Address): Sentence =>
  isRoleName(address) ? say`The ${node(address)}` : say`Node ${node(address)}`

/** A node inside a sentence: "the client", "w1". */
export const asObject = (address: Address): Sentence =>
  isRoleName(address) ? say`the ${node(address)}` : [node(address)]

/** A block by its position in a file: "1st block" for index 0. A plain number would be mistaken for a block ID. */
export function nthBlock(index: number): string {
  const place = index + 1
  const isTeen = Math.floor(place / 10) % 10 === 1
  const suffix = (isTeen ? undefined : ['th', 'st', 'nd', 'rd'][place % 10]) ?? 'th'
  return `${place}${suffix} block`
}
