import { scenarioFormats } from '../../src/narration/registry.ts'
import { parseScenario } from './parseScenario.ts'

/** The fields of a document that fail validation, without the wording of the errors. */
export function validationErrorPaths(document: unknown): string[] {
  const result = parseScenario(JSON.stringify(document), scenarioFormats)
  return result.ok ? [] : result.errors.map(({ path }) => path)
}
