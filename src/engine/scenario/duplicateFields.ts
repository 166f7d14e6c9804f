import { formatDocumentPath } from './createExpectedGotError.ts'
import { visitJson } from './jsonSyntaxError.ts'
import type { ScenarioLintWarning } from './warning.ts'

/** Finds the fields that an object has more than once; `JSON.parse` silently keeps the last. `json` must be valid. */
export function duplicateFieldWarnings(json: string): ScenarioLintWarning[] {
  const paths = new Set<string>()
  const namesByDepth: Set<string>[] = []
  visitJson(json, {
    onBegin: () => namesByDepth.push(new Set()),
    onEnd: () => namesByDepth.pop(),
    onObjectProperty(name, _at, _length, _line, _column, getPath) {
      const names = namesByDepth.at(-1)
      if (names?.has(name)) paths.add(formatDocumentPath([...getPath(), name]))
      names?.add(name)
    },
  })
  return Array.from(paths, (path) => ({
    code: 'duplicateField',
    path,
    text: 'this field appears more than once. Only its last value is used.',
  }))
}
