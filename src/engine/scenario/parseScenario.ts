import { withSpellingSuggestions } from './createExpectedGotError.ts'
import { parseJsonDocument } from './jsonDocument.ts'
import {
  MAX_SCENARIO_CHARACTERS,
  type ScenarioParseResult,
  type ScenarioParsingRules,
  validateScenario,
} from './parse.ts'

/** Parses and validates a scenario from JSON text. Returns either the whole scenario or all validation errors. */
export function parseScenario(
  text: string,
  formats: Readonly<Record<string, ScenarioParsingRules>>,
): ScenarioParseResult {
  const parsed = parseJsonDocument(text, 'scenario', MAX_SCENARIO_CHARACTERS)
  return parsed.ok
    ? validateScenario(parsed.document, formats)
    : { ok: false, errors: withSpellingSuggestions([parsed.error]) }
}
