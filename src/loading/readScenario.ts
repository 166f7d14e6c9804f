import { parseScenario, type ScenarioParseResult } from '../engine/scenario/parse.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { loadProtocol, scenarioFormats } from '../narration/registry.ts'

/** Parses a scenario of any lab from JSON text. Rejects if the lab's protocol cannot be loaded. */
export async function readScenario(text: string): Promise<ScenarioParseResult> {
  await loadProtocol(readLabId(text))
  return parseScenario(text, scenarioFormats)
}

/** Returns the document's `lab` field, or an empty string if there is none. The parser reports any errors later. */
function readLabId(text: string): string {
  try {
    const { lab } = fieldsOf(JSON.parse(text.replace(/^\uFEFF/, '')))
    return typeof lab === 'string' ? lab : ''
  } catch {
    return ''
  }
}
