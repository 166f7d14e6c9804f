import { formatDocumentPath } from './createExpectedGotError.ts'
import type { ScenarioLintWarning } from './warning.ts'

/** An object or a list whose closing bracket has not been reached. */
interface OpenValue {
  /** The field names so far; undefined for a list. */
  readonly names: Set<string> | undefined
  /** The current field name or list index. */
  position: string | number
}

/** Finds the fields that an object has more than once; `JSON.parse` silently keeps the last. `json` must be valid. */
export function duplicateFieldWarnings(json: string): ScenarioLintWarning[] {
  const paths = new Set<string>()
  const open: OpenValue[] = []
  let isNameNext = false
  for (let at = 0; at < json.length; at++) {
    const char = json[at]
    const current = open[open.length - 1]
    if (char === '{' || char === '[') {
      isNameNext = char === '{'
      open.push({ names: isNameNext ? new Set() : undefined, position: 0 })
    } else if (char === '}' || char === ']') open.pop()
    else if (char === ',' && current !== undefined) {
      isNameNext = current.names !== undefined
      if (!isNameNext) current.position = Number(current.position) + 1
    } else if (char === '"') {
      const start = at
      at = closingQuote(json, start)
      if (!isNameNext || current?.names === undefined) continue
      isNameNext = false
      const name = JSON.parse(json.slice(start, at + 1)) as string
      current.position = name
      if (current.names.has(name)) paths.add(formatDocumentPath(open.map(({ position }) => position)))
      current.names.add(name)
    }
  }
  return Array.from(paths, (path) => ({
    code: 'duplicateField',
    path,
    text: 'this field appears more than once. Only its last value is used.',
  }))
}

function closingQuote(json: string, openingQuote: number): number {
  let at = openingQuote + 1
  while (at < json.length && json[at] !== '"') at += json[at] === '\\' ? 2 : 1
  return at
}
