import { describeMisplacedAction } from '../engine/run/realignActions.ts'
import { formatErrorLines } from '../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import type { ScenarioLintWarning } from '../engine/scenario/warning.ts'
import { prepareScenario } from '../loading/prepareScenario.ts'
import { readScenario } from '../loading/readScenario.ts'
import { findScenarioWarnings } from '../loading/scenarioWarnings.ts'
import { InputError } from './inputError.ts'
import { readBundledTextFile } from './packageFiles.ts'

/** Limits the output, because a generated file can repeat one mistake thousands of times. */
const MAX_PRINTED_WARNINGS = 20

export function printScenarioWarnings(warnings: readonly ScenarioLintWarning[]): void {
  for (const line of formatErrorLines(warnings.slice(0, MAX_PRINTED_WARNINGS))) console.error(`Warning: ${line}`)
  if (warnings.length > MAX_PRINTED_WARNINGS)
    console.error(`Only the first ${MAX_PRINTED_WARNINGS} of ${warnings.length} warnings are shown.`)
}

/**
 * The clock for the time limit of user functions. It measures CPU time, so a correct function does not time out just
 * because the machine is busy.
 */
const cpuTime_ms = (): number => process.cpuUsage().user / 1000

/**
 * Parses and prepares the scenario in `source`. Throws an InputError with all validation errors, and writes warnings to
 * standard error.
 *
 * With `hasTimeLimit`, each function that the user wrote (such as map or reduce) has a time limit. The time of all
 * calls in this process adds up, so use the limit only if the process runs a single job once.
 */
export async function loadScenarioFromText(
  source: string,
  { printsWarnings = true, hasTimeLimit = false } = {},
): Promise<Scenario> {
  const parsed = await readScenario(source)
  if (!parsed.ok) throw new InputError(parsed.errors)
  if (printsWarnings) printScenarioWarnings(findScenarioWarnings(parsed.scenario, source))
  return prepareScenarioInLibrary(parsed.scenario, hasTimeLimit ? cpuTime_ms : undefined)
}

/** Calls `prepareScenario` with the package's files, and reports changes to saved actions on standard error. */
export async function prepareScenarioInLibrary(written: Scenario, now?: () => number): Promise<Scenario> {
  const { scenario, conversions, strays, firstMisplaced } = await prepareScenario(written, {
    readFile: readBundledTextFile,
    now,
  })
  for (const line of conversions) console.error(line)
  if (firstMisplaced)
    console.error(`Could not reproduce the saved run exactly. ${describeMisplacedAction(firstMisplaced)}`)
  for (const { at_step, at_event = 'its message' } of strays) {
    console.error(
      `Could not reproduce the saved run exactly: an action was saved after the event ${at_event}, which no longer occurs. The action stays at step ${at_step}.`,
    )
  }
  return scenario
}
