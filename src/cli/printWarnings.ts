import { formatErrorLines } from '../engine/scenario/validationError.ts'
import type { ScenarioLintWarning } from '../engine/scenario/warning.ts'

/** A generated file can repeat one mistake thousands of times. */
const MAX_PRINTED_WARNINGS = 20

export function printScenarioWarnings(warnings: readonly ScenarioLintWarning[]): void {
  for (const line of formatErrorLines(warnings.slice(0, MAX_PRINTED_WARNINGS))) console.error(`Warning: ${line}`)
  if (warnings.length > MAX_PRINTED_WARNINGS)
    console.error(`Only the first ${MAX_PRINTED_WARNINGS} of ${warnings.length} warnings are shown.`)
}
