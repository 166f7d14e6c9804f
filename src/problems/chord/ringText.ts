import { fingerStart } from '../../protocols/chord/node/fixFingers.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import type { PracticeRing } from './ring.ts'

/** Formats IDs with their noun: "node 4", "keys 4, 8 and 15". */
export function formatIdsWithNoun(noun: 'node' | 'key' | 'finger', ids: readonly number[]): string {
  return `${noun}${ids.length === 1 ? '' : 's'} ${joinItemsWithAnd(ids)}`
}

export function describePracticeRing({ bits, nodes }: PracticeRing): string {
  return `A Chord ring has IDs of m = ${bits} bits (0 to ${2 ** bits - 1}) and the ${formatIdsWithNoun('node', nodes)}.`
}

export function describeFingerTableDefinition({ bits }: PracticeRing): string {
  return `Fingers are numbered from 0. Finger i of node n is the first node at or after (n + 2ⁱ) mod ${2 ** bits}.`
}

/** Formats the calculation of a finger's start: "42 + 8 = 50" or "(42 + 32) mod 64 = 10". */
export function formatFingerStartCalculation({ bits }: PracticeRing, node: DhtId, finger: number): string {
  const size = 2 ** bits
  const sum = `${node} + ${2 ** finger}`
  return `${node + 2 ** finger < size ? sum : `(${sum}) mod ${size}`} = ${fingerStart(node, finger, size)}`
}

export const KEY_OWNERSHIP_RULE_TEXT = 'The owner of a key is the first node at or after the key, going clockwise.'
