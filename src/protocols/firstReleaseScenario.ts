import { validateScenario } from '../engine/scenario/parse.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario, withScenarioFiles } from '../engine/scenario/scenario.ts'
import { canonicalText } from '../engine/text/canonical.ts'
import { scenarioFormats } from './registry.ts'

/**
 * Defaults that have changed since the first release. An exported file contains the defaults of the release that wrote
 * it.
 */
const CHANGED_DEFAULTS: Readonly<Record<string, object>> = { mesos: { report_interval_s: 10 } }

/**
 * Finds the built-in scenario of the first release that runs like `scenario`, apart from actions with `at_step`.
 * Titles, marks and expectations are ignored. Both scenarios are parsed with the current schema, so both have the
 * current defaults.
 */
export async function findFirstReleaseScenario(
  scenario: Scenario,
): Promise<{ readonly name: string; readonly scenario: Scenario } | undefined> {
  const { default: documents } = await import('./firstReleaseScenarios.json')
  const wanted = formatRunInputs(scenario)
  for (const [name, document] of Object.entries(documents)) {
    if (document.lab !== scenario.lab) continue
    const oldDefaults = CHANGED_DEFAULTS[document.lab]
    for (const config of [document.config, ...(oldDefaults ? [{ ...oldDefaults, ...document.config }] : [])]) {
      const checked = validateScenario(
        { schema: SCENARIO_SCHEMA_VERSION, title: name, ...document, config },
        scenarioFormats,
      )
      if (checked.ok && formatRunInputs(checked.scenario) === wanted) {
        return { name, scenario: withScenarioFiles(checked.scenario, scenario.files) }
      }
    }
  }
  return undefined
}

function formatRunInputs({ seed, network, config, actions, until_ms, without, instead, choices }: Scenario): string {
  const script = actions
    .filter(({ at_step }) => at_step === undefined)
    .map((action) => ({ ...action, mark: undefined, mark_id: undefined }))
  return canonicalText({ seed, network, config, script, until_ms, without, instead, choices })
}
