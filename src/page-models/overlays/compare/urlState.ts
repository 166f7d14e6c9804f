import { createUrlCodec, createUrlCodecFromFields, type UrlField } from '../../../engine/text/urlCodec.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { hashNameToId, isNumeral } from '../../../protocols/dht/nameHashing.ts'
import { DHT_COMPARISON_NODE_COUNTS, dhtParametersForNodeCount, FAILED_NODE_PERCENT_LABELS } from './networkSizes.ts'

/** The state of the comparison page, which is stored in the URL. */
export interface DhtComparisonUrlState {
  readonly nodes: number
  /** The percentage of nodes that have failed. */
  readonly fail: number
  /** The text that the user typed: an ID, or a name that is hashed to an ID. `from` has the same format. */
  readonly key: string
  readonly from: string
  /** A value beyond the last step selects the last step. */
  readonly step: number
}

const MAX_NODE_OR_KEY_NAME_LENGTH = 40

export const parseIdOrHashName = (text: string, bits: number): DhtId =>
  isNumeral(text) ? Number(text) : hashNameToId(text, bits)

/**
 * Checks the text of a key or a start node. Returns a description of the expected input, or undefined if the text is
 * valid.
 */
export function validateIdOrName(text: string, nodes: number): string | undefined {
  const size = 2 ** dhtParametersForNodeCount(nodes).bits
  if (text.length > MAX_NODE_OR_KEY_NAME_LENGTH) return `at most ${MAX_NODE_OR_KEY_NAME_LENGTH} characters`
  const fits = isNumeral(text) ? !/[-+.]/.test(text) && Number(text) < size : text !== ''
  return fits ? undefined : `a name or an ID from 0 to ${size - 1}`
}

/** Returns the state with another node count. Numeric IDs wrap around if they exceed the new ID space. */
export function withDhtComparisonNodeCount(state: DhtComparisonUrlState, nodes: number): DhtComparisonUrlState {
  const fitted = (text: string) =>
    isNumeral(text) ? String(Number(text) % 2 ** dhtParametersForNodeCount(nodes).bits) : text
  return { ...state, nodes, key: fitted(state.key), from: fitted(state.from), step: 0 }
}

/**
 * Creates a URL field whose text is validated before it is converted.
 *
 * @param validate returns a description of the expected input, or undefined if the text is valid.
 */
function validatedField<Value>(
  defaultValue: Value,
  convert: (text: string) => Value,
  validate: (text: string) => string | undefined,
): UrlField<Value> {
  return {
    default: defaultValue,
    parse: (text) => (validate(text.trim()) === undefined ? convert(text.trim()) : undefined),
    error: (quoted, name, text) => `“${name}” must be ${validate(text.trim())}, not “${quoted.trim()}”.`,
  }
}

const oneOf = (all: readonly string[]) => (text: string) =>
  all.includes(text) ? undefined : `one of ${all.join(', ')}`

const query = createUrlCodecFromFields<DhtComparisonUrlState>({
  nodes: validatedField(16, Number, oneOf(DHT_COMPARISON_NODE_COUNTS.map(String))),
  fail: validatedField(0, Number, oneOf(Object.keys(FAILED_NODE_PERCENT_LABELS))),
  key: ({ nodes }) => validatedField('tulip', String, (text) => validateIdOrName(text, nodes)),
  from: ({ nodes }) => validatedField('node 2', String, (text) => validateIdOrName(text, nodes)),
  step: validatedField(0, Number, (text) => (/^\d{1,4}$/.test(text) ? undefined : 'a number from 0 to 9999')),
})

/**
 * Parses and formats the page's state in the URL. Special characters are escaped with ~ instead of %, because the URL
 * is percent-decoded before it gets here. With %, an escaped & in a name would arrive as a plain &, which separates
 * fields.
 */
export const dhtComparisonUrlCodec = createUrlCodec(
  (text) => query.parse(text.replace(/~(?=[0-9A-F]{2})/g, '%')),
  (state) => query.format(state).replaceAll('%', '~'),
)
