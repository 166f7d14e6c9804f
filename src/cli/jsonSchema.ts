import { toJsonSchema } from '@valibot/to-json-schema'
import { SCENARIO_SCHEMA_VERSION } from '../engine/scenario/scenario.ts'
import { loadAllProtocols, scenarioFormats } from '../protocols/registry.ts'

/** Checks that JSON Schema cannot express. The scenario parser still performs them. */
const UNSUPPORTED_CHECKS = ['check', 'finite']

type JsonSchema = Readonly<Record<string, unknown>>

/** Returns the scenario format as one JSON Schema, which editors use for completion and validation. */
export async function scenarioJsonSchema() {
  await loadAllProtocols()
  const labs = Object.entries(scenarioFormats).map(([lab, format], i) => {
    const { $schema: _dialect, ...schema } = toJsonSchema(format.schema, {
      target: 'draft-2020-12',
      typeMode: 'input',
      ignoreActions: UNSUPPORTED_CHECKS,
    })
    const { properties } = schema as { properties: Record<string, JsonSchema> }
    // The scenario field `may` also holds a list of actions. Refer to the schema of `actions` instead of repeating it.
    const may = { ...properties.may, items: { $ref: `#/oneOf/${i}/properties/actions/items` } }
    return { title: `A scenario for the ${lab} lab`, ...schema, properties: { ...properties, may } }
  })
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: `Clusterscope scenario (${SCENARIO_SCHEMA_VERSION})`,
    description:
      'Describes one run of a distributed system: its initial configuration, its network and the actions to perform.',
    oneOf: labs,
  }
}
