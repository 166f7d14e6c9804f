import { parseJsonDocument } from '../../src/engine/scenario/jsonDocument.ts'
import {
  MAX_SCENARIO_CHARACTERS,
  type ScenarioParseResult,
  type ScenarioParsingRules,
  validateScenario,
} from '../../src/engine/scenario/parse.ts'
import { upgradeScenarioDocument } from '../../src/upgrade/upgradeDocument.ts'

/** Reads a scenario synchronously, with the given formats instead of the registry's. */
export function parseScenario(
  text: string,
  formats: Readonly<Record<string, ScenarioParsingRules>>,
): ScenarioParseResult {
  const parsed = parseJsonDocument(text, 'scenario', MAX_SCENARIO_CHARACTERS)
  return parsed.ok
    ? validateScenario(upgradeScenarioDocument(parsed.document), formats)
    : { ok: false, errors: [parsed.error] }
}
