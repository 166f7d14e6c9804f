import type { ProtocolJsonValue } from './runtime/types.ts'

const PLAIN_KEY = /^(?:[A-Za-z_$][\w$]*|\d+)$/

const quote = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replace(/\\"/g, '"').replace(/'/g, "\\'")}'`

/** Formats a value as a JavaScript literal, so that it looks as it does in the protocol's code. */
export function formatProtocolValue(value: ProtocolJsonValue | undefined): string {
  if (typeof value === 'string') return quote(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value)) return `[${value.map(formatProtocolValue).join(', ')}]`
  const entries = Object.entries(value).map(
    ([key, item]) => `${PLAIN_KEY.test(key) ? key : quote(key)}: ${formatProtocolValue(item)}`,
  )
  return `{${entries.join(', ')}}`
}
