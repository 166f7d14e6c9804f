import { sha1 } from '@noble/hashes/legacy.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import type { DhtId } from './identifiers.ts'

/**
 * Returns the identifier of a name: the first `bits` bits (at most 32) of its SHA-1 hash (Stoica et al. 2003, section
 * IV-B).
 */
export function hashNameToId(name: string, bits: number): DhtId {
  // Normalize the name, so that all Unicode encodings of an accented letter give the same hash.
  const digest = sha1(utf8ToBytes(name.normalize()))
  const word = new DataView(digest.buffer, digest.byteOffset).getUint32(0)
  return Math.floor(word / 2 ** (32 - bits))
}

/** Returns the name from which a virtual node's identifier is hashed: the machine's name, then "name/1", "name/2", … */
function nameOfVirtualNode(machine: string, number: number): string {
  return number === 0 ? machine : `${machine}/${number}`
}

/**
 * Yields `count` × `virtualNodes` distinct identifiers, each with the number of its machine. They are hashes of the
 * names "node 0", "node 1", and so on.
 *
 * On a hash collision, a machine with several virtual nodes hashes its next name instead, such as "node 0/1". If each
 * machine has only one identifier, the colliding machine is skipped and the next machine takes its place.
 */
export function* generateHashedMachineIds(
  count: number,
  virtualNodes: number,
  bits: number,
): Generator<readonly [machine: number, id: DhtId]> {
  const seen = new Set<DhtId>()
  for (let machine = 0; seen.size < count * virtualNodes; machine++) {
    let remaining = virtualNodes
    for (let name = 0; remaining > 0 && (virtualNodes > 1 || name === 0); name++) {
      const id = hashNameToId(nameOfVirtualNode(`node ${machine}`, name), bits)
      if (seen.has(id)) continue
      seen.add(id)
      remaining--
      yield [machine, id]
    }
  }
}

/**
 * Matches a valid name for a node or key. It rejects "all" and "count", because scenario files reserve these words. It
 * also rejects a number in quotes, such as "42", which is probably a mistake.
 */
export const NODE_OR_KEY_NAME_PATTERN = /^(?=.{1,100}$)(?!(?:all|count|\s*[-+]?\d*(?:\.\d*)?\s*)$)/

export const isValidNodeOrKeyName = (found: unknown): found is string =>
  typeof found === 'string' && NODE_OR_KEY_NAME_PATTERN.test(found)

/**
 * The most names that one list may contain. More names would take too long to hash each time that a scenario is
 * validated.
 */
export const MAX_NODE_OR_KEY_NAMES_PER_LIST = 10_000

/**
 * Matches a hexadecimal or binary number, such as 0x2c or 0b101. The binary prefix must be lowercase, because the page
 * displays hexadecimal identifiers that start with 0B, such as 0B10.
 */
export const HEX_OR_BINARY_PATTERN = /^(?:0[xX][\da-fA-F]{1,64}|0b[01]{1,64})$/

export const isHexOrBinaryNumber = (found: unknown): found is string =>
  typeof found === 'string' && HEX_OR_BINARY_PATTERN.test(found)

/** Whether the text that a user typed is a number instead of a name. */
export const isNumeral = (text: string): boolean => /^[-+]?\d+(\.\d*)?$/.test(text) || isHexOrBinaryNumber(text)
