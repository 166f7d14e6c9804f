import { expect } from 'vitest'
import { formatErrorLines } from '../../../src/engine/scenario/createExpectedGotError.ts'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { parseScenario } from '../../support/parseScenario.ts'

/** Returns the paths of a document's validation errors, and compares the messages with a wording snapshot. */
export function rejectedPaths(document: unknown): string[] {
  const result = parseScenario(typeof document === 'string' ? document : JSON.stringify(document), scenarioFormats)
  if (result.ok) return []
  expect(formatErrorLines(result.errors)).toMatchSnapshot()
  return result.errors.map(({ path }) => path)
}
