import * as v from 'valibot'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { scenarioFormats } from '../narration/registry.ts'
import { upgradeScenarioDocument } from '../upgrade/upgradeDocument.ts'

/** Reads a scenario with only its lab's schema, so that an editor can open a scenario whose code has an error. */
export function readScenarioWithoutChecks(document: unknown, lab: string): Scenario | undefined {
  const schema = scenarioFormats[lab]?.schema
  // A copy of a built-in scenario file may have a `lesson` field. Ignore that field, as `validateScenario` does.
  const { lesson: _lesson, ...fields } = fieldsOf(upgradeScenarioDocument(document))
  const parsed = schema && v.safeParse(schema, fields)
  return parsed?.success ? (parsed.output as Scenario) : undefined
}
