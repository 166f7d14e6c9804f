import { explainScenario } from '../library/explainScenario.ts'
import { loadScenarioFromText } from '../library/loadScenario.ts'
import { writeJsonLine } from './output.ts'

/** `explain FILE`: prints the key steps and the conclusion of a run. */
export async function runExplainCommand(source: string): Promise<number> {
  await writeJsonLine(await explainScenario(await loadScenarioFromText(source, { hasTimeLimit: true })))
  return 0
}
