import { InputError } from '../library/inputError.ts'
import { loadScenarioFromText } from '../library/loadScenario.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { createShivizLog } from '../narration/shivizLog.ts'
import { writeStdout } from './output.ts'

/** `shiviz FILE`: prints the events of a run as a log file for the tool ShiViz. */
export async function runShivizCommand(source: string): Promise<number> {
  const scenario = await loadScenarioFromText(source, { hasTimeLimit: true })
  const { text, steps, isTruncated } = createShivizLog(getLoadedProtocol(scenario.lab), scenario)
  if (text === undefined)
    throw new InputError([{ path: '', text: 'The run has no events, so the log would be empty.' }])
  await writeStdout(text)
  if (isTruncated) console.error(`Warning: the run is too large for ShiViz, so the log ends after step ${steps}.`)
  return 0
}
