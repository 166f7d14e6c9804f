import { writeJsonLine } from './output.ts'
import { explainScenario } from './portable/explainScenario.ts'
import { loadScenarioFromText } from './portable/loadScenario.ts'

/** `explain FILE`: prints the key steps and the conclusion of a run. */
export async function runExplainCommand(source: string): Promise<number> {
  await writeJsonLine(await explainScenario(await loadScenarioFromText(source, { hasTimeLimit: true })))
  return 0
}
