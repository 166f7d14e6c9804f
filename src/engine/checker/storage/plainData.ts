/** An array or object of plain data, such as a node's state or a message. */
type Container = Record<string, unknown>

const isContainer = (value: unknown): value is Container => typeof value === 'object' && value !== null

/** Spreads the bits of a number over all 32 bits. */
export function mixBits(number: number): number {
  const mixed = Math.imul(number ^ (number >>> 16), 0x85ebca6b)
  const remixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return remixed ^ (remixed >>> 16)
}

/**
 * In a longer string, only some characters are hashed. A collision is harmless, because values with equal hashes are
 * then compared in full.
 */
const MAX_HASHED_CHARACTERS = 64

function hashText(text: string): number {
  const stride = 1 + Math.floor(text.length / MAX_HASHED_CHARACTERS)
  let hash = text.length
  for (let at = 0; at < text.length; at += stride) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash
}

/** Returns a 32-bit hash. Values that are equal by `isEqualData` have the same hash. */
export function hashData(value: unknown): number {
  if (typeof value === 'string') return hashText(value)
  if (typeof value === 'number') return (value | 0) ^ ((value * 1021) | 0)
  if (!isContainer(value)) return value === true ? 1 : value === false ? 2 : 3
  let hash = 0
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) hash = mixBits(hash + hashData(value[i]) + 1)
    return hash
  }
  // Add up the fields' hashes, so that the order of the fields does not affect the result.
  for (const name in value) {
    const field = value[name]
    if (field !== undefined) hash = (hash + mixBits(hashText(name) ^ mixBits(hashData(field)))) | 0
  }
  return hash
}

/** Compares two values at any depth. The order of fields does not matter, and an undefined field counts as absent. */
export function isEqualData(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isContainer(a) || !isContainer(b)) return Number.isNaN(a) && Number.isNaN(b)
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!isEqualData(a[i], b[i])) return false
    return true
  }
  let unmatchedFields = 0
  for (const name in a) {
    const field = a[name]
    if (field === undefined) continue
    if (!isEqualData(field, b[name])) return false
    unmatchedFields--
  }
  for (const name in b) if (b[name] !== undefined) unmatchedFields++
  return unmatchedFields === 0
}

/** Returns a deep copy that a handler may change. Frozen parts cannot change, so they are not copied. */
export function copyData<V>(value: V): V {
  if (!isContainer(value) || Object.isFrozen(value)) return value
  if (Array.isArray(value)) return value.map(copyData) as V
  const copy: Container = { ...value }
  for (const name in copy) {
    const field = copy[name]
    if (isContainer(field)) copy[name] = copyData(field)
  }
  return copy as V
}

/** The estimated heap sizes in V8 on a 64-bit machine: 56 bytes for an object's header, and 10 bytes per field. */
const [CONTAINER_BYTES, FIELD_BYTES] = [56, 10]

/**
 * Makes a value share its unchanged parts with an earlier version: each part is replaced, in place, by the equal part
 * of `earlier`. Returns the estimated heap bytes of the parts that are not shared, or 0 if the two values are equal.
 * Here the order of fields matters, because a handler can observe it.
 */
export function deduplicateAndCountNewBytes(value: unknown, earlier: unknown): number {
  if (value === earlier) return 0
  if (!isContainer(value)) return typeof value === 'string' ? 1 + value.length : 1
  if (Array.isArray(value)) return shareItems(value, Array.isArray(earlier) ? earlier : undefined)
  return shareFields(value, isContainer(earlier) && !Array.isArray(earlier) ? earlier : undefined)
}

function shareItems(items: unknown[], earlier: readonly unknown[] | undefined): number {
  let newBytes = 0
  for (let i = 0; i < items.length; i++) {
    const earlierItem = earlier?.[i]
    if (items[i] === earlierItem) continue
    const bytes = deduplicateAndCountNewBytes(items[i], earlierItem)
    if (bytes === 0 && !Object.isFrozen(items)) items[i] = earlierItem
    newBytes += bytes
  }
  return newBytes === 0 && items.length === earlier?.length
    ? 0
    : newBytes + CONTAINER_BYTES + FIELD_BYTES * items.length
}

function shareFields(record: Container, earlier: Container | undefined): number {
  const earlierNames = earlier && Object.keys(earlier)
  let hasSameNames = true
  let fields = 0
  let newBytes = 0
  for (const name in record) {
    if (name !== earlierNames?.[fields]) hasSameNames = false
    fields++
    const earlierField = earlier?.[name]
    if (record[name] === earlierField) continue
    const bytes = deduplicateAndCountNewBytes(record[name], earlierField)
    if (bytes === 0 && !Object.isFrozen(record)) record[name] = earlierField
    newBytes += bytes
  }
  const isEqual = newBytes === 0 && hasSameNames && fields === earlierNames?.length
  return isEqual ? 0 : newBytes + CONTAINER_BYTES + FIELD_BYTES * fields
}
