import { MAX_SCENARIO_CHARACTERS, type ScenarioParseResult, validateScenario } from '../engine/scenario/parse.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { loadProtocol, scenarioFormats } from '../narration/registry.ts'

/** Parses a scenario of any lab from JSON text. Rejects if the lab's protocol cannot be loaded. */
export async function readScenario(text: string): Promise<ScenarioParseResult> {
  const document = tryToParseJson(text)
  // The first load omits the code that explains a syntax error.
  if (document === undefined)
    return (await import('../engine/scenario/parseScenario.ts')).parseScenario(text, scenarioFormats)
  const { lab } = fieldsOf(document)
  await loadProtocol(typeof lab === 'string' ? lab : '')
  return validateScenario(document, scenarioFormats)
}

function tryToParseJson(text: string): unknown {
  try {
    return text.length > MAX_SCENARIO_CHARACTERS ? undefined : JSON.parse(text.replace(/^\uFEFF/, ''))
  } catch {
    return undefined
  }
}
