import { type Address, nodeInSentence, type Sentence, say } from '../../engine/kernel/role.ts'

/** Returns a master's name as the subject of a sentence: "The master", or "Master 2" for the node `master 2`. */
export function masterAsSentenceSubject(address: Address): Sentence {
  const number = / (\d+)$/.exec(String(address))?.[1]
  return number === undefined ? say`The ${nodeInSentence(address)}` : say`Master ${number}`
}
