import { type ConversionConfig, toJsonSchema } from '@valibot/to-json-schema'
import { LECTURE_SCHEMA_VERSION } from '../engine/lecture/lecture.ts'
import { lectureSchema } from '../engine/lecture/lectureSchema.ts'
import { SCENARIO_SCHEMA_VERSION } from '../engine/scenario/scenario.ts'
import { loadAllProtocols, scenarioFormats } from '../narration/registry.ts'
import { addAliasesToJsonSchema } from '../upgrade/upgradeDocument.ts'

const CONVERSION: ConversionConfig = {
  target: 'draft-2020-12',
  typeMode: 'input',
  // JSON Schema cannot express these checks. The parsers still perform them.
  ignoreActions: ['check', 'finite'],
}

type JsonSchema = Readonly<Record<string, unknown>>

/**
 * The schema of the `lesson` field. No lab's schema contains this field, because the parser removes it before it
 * validates a scenario.
 */
const LESSON_FIELD = {
  type: 'object',
  description: 'The texts that the page shows with a built-in scenario. In any other file, this field is ignored.',
}

/** Returns the scenario format as one JSON Schema, which editors use for completion and validation. */
export async function scenarioJsonSchema() {
  await loadAllProtocols()
  const labs = Object.entries(scenarioFormats).map(([lab, format], i) => {
    const { $schema: _dialect, ...schema }: JsonSchema = JSON.parse(
      JSON.stringify(toJsonSchema(format.schema, CONVERSION), addAliasesToJsonSchema),
    )
    const { properties } = schema as { properties: Record<string, JsonSchema> }
    // The scenario field `may` also holds a list of actions. Refer to the schema of `actions` instead of repeating it.
    const may = { ...properties.may, items: { $ref: `#/oneOf/${i}/properties/actions/items` } }
    return {
      title: `A scenario for the ${lab} lab`,
      ...schema,
      properties: { ...properties, may, lesson: LESSON_FIELD },
    }
  })
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: `Clusterscope scenario (${SCENARIO_SCHEMA_VERSION})`,
    description:
      'Describes one run of a distributed system: its initial configuration, its network and the actions to perform.',
    oneOf: labs,
  }
}

/** Returns the lecture format as a JSON Schema. The scenario schema describes the scenarios that a lecture embeds. */
export function lectureJsonSchema(): JsonSchema {
  const { $schema, ...schema } = toJsonSchema(lectureSchema, CONVERSION)
  return {
    $schema,
    title: `Clusterscope lecture (${LECTURE_SCHEMA_VERSION})`,
    description: 'Describes a lecture: its sections, their stops, and the key steps to project at each stop.',
    ...schema,
  }
}
