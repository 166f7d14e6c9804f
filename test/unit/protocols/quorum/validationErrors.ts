import { expect } from 'vitest'
import { formatErrorLines, type ValidationError } from '../../../../src/engine/scenario/createExpectedGotError.ts'
import { validateCliParameters } from '../../../../src/experiments/parameterValues.ts'
import { loadExperiment } from '../../../../src/experiments/registry.ts'
import { scenarioFormats } from '../../../../src/narration/registry.ts'
import { parseScenario } from '../../../support/parseScenario.ts'

export function scenarioErrors(document: unknown): readonly ValidationError[] {
  const result = parseScenario(JSON.stringify(document), scenarioFormats)
  return result.ok ? [] : result.errors
}

export async function experimentErrors(name: string, given): Promise<readonly ValidationError[]> {
  const checked = validateCliParameters(await loadExperiment(name), given)
  return 'errors' in checked ? checked.errors : []
}

/** The path of a validation error, alone or followed by the limits and values that its message must name. */
type ExpectedError = string | readonly [path: string, ...values: (string | number)[]]

/** Asserts paths and values, and leaves only the wording to the snapshot. */
export function expectErrors(errors: readonly ValidationError[], expected: readonly ExpectedError[]) {
  const entries = expected.map((entry) => [entry].flat())
  expect(errors.map(({ path }) => path)).toEqual(entries.map(([path]) => path))
  entries.forEach(([, ...values], i) => {
    for (const value of values) expect(errors[i].text).toContain(String(value))
  })
  expect(formatErrorLines(errors)).toMatchSnapshot()
}
