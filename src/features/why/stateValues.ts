import { isArrayOrPlainObject, type StatePath, valueAtStatePath } from '../../engine/causes/readTracking.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { Frame } from '../../engine/record/frame.ts'

const MAX_VALUE_LENGTH = 28
const MAX_PATH_DEPTH = 2

/** Formats a value as short text. Returns undefined if the value is too long or too complex. */
export function formatShortValue(value: unknown): string | undefined {
  if (value === null || value === undefined) return 'nil'
  if (isArrayOrPlainObject(value) && (!Array.isArray(value) || value.some(isArrayOrPlainObject))) return undefined
  const text = Array.isArray(value)
    ? value.map((item) => item ?? 'nil').join(', ')
    : String(value as string | number | boolean)
  return text.length > MAX_VALUE_LENGTH ? undefined : text || 'none'
}

/** Returns the paths of the values in a node's state that differ from the initial state. */
export function findStatePathsChangedSinceStart(frame: Frame, node: Address): StatePath[] {
  const differing = (first: unknown, now: unknown, path: StatePath): StatePath[] => {
    if (areEqualAsJson(first, now)) return []
    if (!isArrayOrPlainObject(now) || Array.isArray(now) || path.length === MAX_PATH_DEPTH) return [path]
    return Object.keys(now).flatMap((name) => differing(valueAtStatePath(first, [name]), now[name], [...path, name]))
  }
  const { recording } = frame
  return differing(recording.stateAt(node, 0), frame.state(node), []).filter(
    ([field = '']) => !recording.bookkeeping.includes(field),
  )
}

/**
 * Returns the path, in a node's state, of the field that the inspector shows as `name`. It first tries `name` as a
 * top-level key. For a name such as `copy K14`, it then looks for the key `K14` inside each top-level field.
 */
export function findFieldPathInNodeState(state: unknown, name: string): StatePath | undefined {
  if (!isArrayOrPlainObject(state)) return undefined
  const last = name.slice(name.indexOf(' ') + 1)
  return [[name], ...Object.keys(state).map((field) => [field, last])].find(
    (path) => valueAtStatePath(state, path) !== undefined,
  )
}
