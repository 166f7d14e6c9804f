import type { Partitioner } from '../config.ts'

/** The same functions as in `partitioners.ts`, as source code for the exported job. */
export const PARTITIONER_SOURCE_CODE: Readonly<Record<Partitioner, string>> = {
  hash: `// Java's String.hashCode.
function partitionOf(key, reducers) {
  let hash = 0
  for (let i = 0; i < key.length; i++) hash = (Math.imul(31, hash) + key.charCodeAt(i)) | 0
  return (hash & 0x7fffffff) % reducers
}`,
  text: `// Hadoop's Text.hashCode.
function partitionOf(key, reducers) {
  let hash = 1
  for (const byte of Buffer.from(key)) hash = (Math.imul(31, hash) + ((byte << 24) >> 24)) | 0
  return (hash & 0x7fffffff) % reducers
}`,
  firstLetter: `// Equal ranges of the alphabet. Keys that start with another character go to reducer 0.
function partitionOf(key, reducers) {
  const letter = (key.charCodeAt(0) | 0x20) - 97
  return letter >= 0 && letter < 26 ? Math.ceil(((2 * letter + 1) * reducers) / 52) - 1 : 0
}`,
}

/** The length of a prefix such as `01-AB:` in a job with at most 100 reducers. */
export const PARTITION_KEY_PREFIX_LENGTH = 6

/** Source code that makes Hadoop send a pair to the reducer that JavaScript chose. */
export const PARTITION_KEY_PREFIX_SOURCE_CODE = `// Hadoop cannot call a partitioner in JavaScript, so each key gets a prefix such as "01-AB:" for reducer 1.
// KeyFieldBasedPartitioner hashes the text before the colon. The letters make that hash select the right reducer.
function findPrefix(reducer, reducers) {
  // The hash multiplies by 31, so counting in base 31 gives consecutive hashes, and one of them must match.
  for (let n = 0; ; n++) {
    const letters = n.toString(31).padStart(2, '0').replace(/./g, (digit) => String.fromCharCode(65 + parseInt(digit, 31)))
    const field = String(reducer).padStart(2, '0') + '-' + letters
    const hash = Buffer.from(field).reduce((sum, byte) => (Math.imul(31, sum) + byte) | 0, 0)
    if ((hash & 0x7fffffff) % reducers === reducer) return field + ':'
  }
}`
