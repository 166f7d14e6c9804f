import { Frame } from '../engine/record/frame.ts'

const isData = (value: unknown): value is Record<string, unknown> =>
  Array.isArray(value) || value instanceof Frame || (value instanceof Object && value.constructor === Object)

/** Compares lists, records and frames by their contents, down to `depth`, and anything else by identity. */
export function isSameData(a: unknown, b: unknown, depth: number): boolean {
  if (a === b) return true
  if (depth === 0 || !isData(a) || !isData(b)) return false
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && isSameData(a[key], b[key], depth - 1))
}
