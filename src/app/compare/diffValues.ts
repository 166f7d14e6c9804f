import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { FieldLabels } from '../../engine/run/protocol.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { formatFieldName, formatFieldPath } from '../../scene/fieldNames.ts'
import { mapValuesOfBothRuns, type ValuesOfBothRuns } from './runPairing.ts'

export interface DifferingValue {
  readonly what: string
  readonly values: ValuesOfBothRuns<string>
}

/**
 * Matches the fields that hold timer IDs and clock readings. The comparison ignores them, because any difference
 * between two runs also changes these fields.
 */
const IGNORED_FIELDS = /timer|_us$/i
const MAX_ENTRIES = 8
const MAX_DEPTH = 3

/**
 * Compares two values recursively and yields each nested field that differs, with its path. A short list of primitives
 * is compared as a whole.
 */
export function* diffValues(
  a: unknown,
  b: unknown,
  path: readonly (string | number)[],
  labels?: FieldLabels,
): Generator<DifferingValue> {
  if (areEqualAsJson(a ?? null, b ?? null)) return
  if (path.at(-1) === 'keys' && isSmallStore(a) && isSmallStore(b)) {
    yield { what: formatFieldPath(path, labels), values: mapValuesOfBothRuns([a, b], formatStore) }
  } else if (isObject(a) && isObject(b)) {
    for (const name of new Set([...Object.keys(a), ...Object.keys(b)])) {
      if (!IGNORED_FIELDS.test(name)) yield* diffValues(a[name], b[name], [...path, name], labels)
    }
  } else if (Array.isArray(a) && Array.isArray(b) && !(isShort(a) && isShort(b))) {
    for (let i = 0; i < Math.max(a.length, b.length); i++) yield* diffValues(a[i], b[i], [...path, i], labels)
  } else
    yield {
      what: formatFieldPath(path, labels),
      values: mapValuesOfBothRuns([a, b], (value) => formatComparedValue(value, labels)),
    }
}

const isShort = (list: readonly unknown[]) => list.length <= MAX_ENTRIES && !list.some(isObject)

/** Returns whether the value is a key-value store that is small enough to show in full. */
const isSmallStore = (value: unknown): value is Readonly<Record<string, unknown>> =>
  isObject(value) && isShort(Object.values(value))

const formatStore = (store: Readonly<Record<string, unknown>>): string =>
  Object.entries(store)
    .map(([key, value]) => `key ${key} = ${formatComparedValue(value)}`)
    .join(', ') || 'none'

function formatComparedValue(value: unknown, labels?: FieldLabels, depth = 0): string {
  if (value === undefined || value === null) return 'nil'
  if (typeof value !== 'object') return String(value as string | number | boolean).slice(0, 200)
  if (depth >= MAX_DEPTH) return '…'
  const isList = Array.isArray(value)
  const entries = Object.entries(value).filter(([name]) => !IGNORED_FIELDS.test(name))
  const parts = entries
    .slice(0, MAX_ENTRIES)
    .map(
      ([name, part]) =>
        `${isList ? '' : `${formatFieldName(name, labels)} `}${formatComparedValue(part, labels, depth + 1)}`,
    )
  const text = [...parts, ...(entries.length > MAX_ENTRIES ? ['…'] : [])].join(', ')
  return depth === 0 ? text || 'none' : `(${text})`
}
