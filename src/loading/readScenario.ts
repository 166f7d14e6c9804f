import { parseJsonDocument } from '../engine/scenario/jsonDocument.ts'
import { MAX_SCENARIO_CHARACTERS, type ScenarioParseResult, validateScenario } from '../engine/scenario/parse.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { loadProtocol, scenarioFormats } from '../narration/registry.ts'
import { upgradeScenarioDocument } from '../upgrade/upgradeDocument.ts'
import { fillInSubjectsOfScenario } from './fillInSubjects.ts'

/** Parses a scenario of any lab from JSON text. Rejects if the lab's protocol cannot be loaded. */
export async function readScenario(text: string): Promise<ScenarioParseResult> {
  const parsed = parseJsonDocument(text, 'scenario', MAX_SCENARIO_CHARACTERS)
  if (!parsed.ok) return { ok: false, errors: [parsed.error] }
  const { lab } = fieldsOf(parsed.document)
  await loadProtocol(typeof lab === 'string' ? lab : '')
  return readScenarioDocument(parsed.document)
}

/** Reads a scenario that is already parsed, such as the one in a link. The lab's protocol must be loaded. */
export function readScenarioDocument(document: unknown): ScenarioParseResult {
  const checked = validateScenario(upgradeScenarioDocument(document), scenarioFormats)
  return checked.ok ? { ok: true, scenario: fillInSubjectsOfScenario(checked.scenario) } : checked
}
