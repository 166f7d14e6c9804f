import { isObject } from '../../../src/engine/scenario/schemaHelpers.ts'
import type { Sample } from './pages.ts'
import type { Outcome } from './workspace.ts'

/** Parses one JSON value, or one value per line. Throws if the text is neither. */
export function parseJsonValues(text: string): unknown[] {
  try {
    return [JSON.parse(text)]
  } catch (error) {
    const lines = text.trim().split('\n')
    if (!lines.every((line) => /^\{.*\}$/.test(line.trim()))) throw error
    return lines.map((line) => JSON.parse(line))
  }
}

/** A subset may omit fields of objects and items of lists. The remaining items keep their order. */
function isSubset(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part)) {
    if (!Array.isArray(whole)) return false
    // A reader takes an empty list to mean that there are no items.
    if (part.length === 0) return whole.length === 0
    let matched = 0
    for (const item of whole) if (matched < part.length && isSubset(part[matched], item)) matched++
    return matched === part.length
  }
  if (!isObject(part)) return part === whole
  return isObject(whole) && Object.entries(part).every(([name, value]) => isSubset(value, whole[name]))
}

function printedValues({ stdout }: Outcome): unknown[] {
  try {
    return parseJsonValues(stdout)
  } catch {
    return []
  }
}

/** Whether an `output` block shows a part of what the commands printed. */
export function matchesOutput({ language, text }: Sample, outcomes: readonly Outcome[]): boolean {
  if (language === 'json') return isSubset(parseJsonValues(text), outcomes.flatMap(printedValues))
  return outcomes
    .map(({ stdout, stderr }) => stderr + stdout)
    .join('')
    .includes(text.trim())
}
