import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { hashNameToId, isNumeral } from '../../../../protocols/dht/nameHashing.ts'
import { createDhtCompareWorkload, DHT_COMPARE_NODE_COUNTS, DHT_FAILURE_LABELS } from './model/networkSizes.ts'

/** The state of the comparison page, which is stored in the URL. */
export interface DhtCompareState {
  readonly nodes: number
  /** The percentage of nodes that have failed. */
  readonly fail: number
  /** The text that the user typed: an ID, or a name that is hashed to an ID. `from` has the same format. */
  readonly key: string
  readonly from: string
  /** A value beyond the last step selects the last step. */
  readonly step: number
}

export const DEFAULT_DHT_COMPARE_STATE: DhtCompareState = { nodes: 16, fail: 0, key: 'tulip', from: 'node 2', step: 0 }
export const MAX_ID_NAME_LENGTH = 40

export const parseIdOrHashName = (text: string, bits: number): DhtId =>
  isNumeral(text) ? Number(text) : hashNameToId(text, bits)

/**
 * Checks the text of a key or a start node. Returns a description of the expected input, or undefined if the text is
 * valid.
 */
export function validateIdOrName(text: string, nodes: number): string | undefined {
  const size = 2 ** createDhtCompareWorkload(nodes).bits
  if (text.length > MAX_ID_NAME_LENGTH) return `at most ${MAX_ID_NAME_LENGTH} characters`
  const fits = isNumeral(text) ? !/[-+.]/.test(text) && Number(text) < size : text !== ''
  return fits ? undefined : `a name or an ID from 0 to ${size - 1}`
}

/** Returns the state with another node count. Numeric IDs wrap around if they exceed the new ID space. */
export function withDhtCompareNodeCount(place: DhtCompareState, nodes: number): DhtCompareState {
  const fitted = (text: string) =>
    isNumeral(text) ? String(Number(text) % 2 ** createDhtCompareWorkload(nodes).bits) : text
  return { ...place, nodes, key: fitted(place.key), from: fitted(place.from), step: 0 }
}

/**
 * Parses the page's part of the URL, which is untrusted input. Each invalid value is reported and replaced by its
 * default.
 */
export function parseDhtCompareUrl(rest: string): {
  readonly place: DhtCompareState
  readonly faults: readonly string[]
} {
  const given = new URLSearchParams(rest.replace(/~(?=[0-9A-F]{2})/g, '%'))
  const faults: string[] = []
  function read(name: keyof DhtCompareState, validate: (text: string) => string | undefined): string {
    const text = given.get(name)?.trim() ?? String(DEFAULT_DHT_COMPARE_STATE[name])
    const expected = validate(text)
    if (expected !== undefined) faults.push(`“${name}” must be ${expected}, not “${text.slice(0, 30)}”.`)
    return expected === undefined ? text : String(DEFAULT_DHT_COMPARE_STATE[name])
  }
  const oneOf = (all: readonly string[]) => (text: string) =>
    all.includes(text) ? undefined : `one of ${all.join(', ')}`
  const nodes = Number(read('nodes', oneOf(DHT_COMPARE_NODE_COUNTS.map(String))))
  const place = {
    nodes,
    fail: Number(read('fail', oneOf(Object.keys(DHT_FAILURE_LABELS)))),
    key: read('key', (text) => validateIdOrName(text, nodes)),
    from: read('from', (text) => validateIdOrName(text, nodes)),
    step: Number(read('step', (text) => (/^\d{1,4}$/.test(text) ? undefined : 'a number from 0 to 9999'))),
  }
  return { place, faults }
}

/**
 * Formats the state for the URL. Escapes start with ~ instead of %, because % escapes are decoded before the page
 * receives its URL, which would cut off a name that contains &.
 */
export const formatDhtCompareUrl = ({ nodes, fail, key, from, step }: DhtCompareState): string =>
  String(new URLSearchParams({ nodes: `${nodes}`, fail: `${fail}`, key, from, step: `${step}` })).replaceAll('%', '~')
