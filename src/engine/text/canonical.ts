/**
 * Serializes a value so that equal values give the same text. Object fields are sorted by name, and undefined fields
 * are omitted.
 */
export function toCanonicalJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  if (Array.isArray(value)) {
    let text = '['
    for (const item of value) text += `${toCanonicalJson(item)},`
    return `${text}]`
  }
  const record = value as Readonly<Record<string, unknown>>
  let text = '{'
  for (const name of Object.keys(record).sort()) {
    if (record[name] !== undefined) text += `${JSON.stringify(name)}:${toCanonicalJson(record[name])},`
  }
  return `${text}}`
}

/** Whether two values serialize to the same JSON. The order of their fields matters. */
export const haveSameJsonText = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
