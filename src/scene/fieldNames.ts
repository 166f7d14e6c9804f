import type { FieldLabels } from '../engine/run/protocol.ts'
import { formatOrdinal } from '../engine/text/plural.ts'

/**
 * Matches camelCase and snake_case field names. It does not match object keys that are data, such as `K14`, `blk_1` or
 * a word of the input.
 */
const IDENTIFIER = /^[a-z]+(?:[A-Z][a-z]+|_[a-z]+)+$/

/** The protocol's label for a state field, or else its camelCase or snake_case name in lower-case words. */
export function formatFieldName(name: string, labels: FieldLabels = {}): string {
  if (Object.hasOwn(labels, name)) return labels[name] as string
  if (!IDENTIFIER.test(name)) return name
  return name.replaceAll(/_|(?=[A-Z])/g, ' ').toLowerCase()
}

/**
 * Formats a list index as an ordinal, such as "3rd entry" for index 2. A plain number could mislead, because some
 * protocols count from 0 and others from 1.
 */
const formatListIndex = (index: number) => `${formatOrdinal(index + 1)} entry`

/** A nested field, such as "log › 3rd entry › term". */
export function formatFieldPath(path: readonly (string | number)[], labels?: FieldLabels): string {
  return path
    .map((part) => (typeof part === 'number' ? formatListIndex(part) : formatFieldName(part, labels)))
    .join(' › ')
}
