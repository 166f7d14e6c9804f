import { writeFile } from 'node:fs/promises'
import { lectureJsonSchema, scenarioJsonSchema } from '../loading/jsonSchema.ts'

// `npm run schema` runs this script. It generates the JSON Schema files that scenario and lecture files refer to in
// their "$schema" field.
const schemas = { scenario: await scenarioJsonSchema(), lecture: lectureJsonSchema() }
for (const [name, schema] of Object.entries(schemas)) {
  const target = new URL(`../../public/${name}.schema.json`, import.meta.url)
  await writeFile(target, `${JSON.stringify(schema, null, 2)}\n`)
}
