import { writeFile } from 'node:fs/promises'
import { lectureJsonSchema, scenarioJsonSchema } from './jsonSchema.ts'

// `npm run schema`: generates the files that scenarios and lectures refer to in "$schema" from the schemas in the code.
const schemas = { scenario: await scenarioJsonSchema(), lecture: lectureJsonSchema() }
for (const [name, schema] of Object.entries(schemas)) {
  const target = new URL(`../../public/${name}.schema.json`, import.meta.url)
  await writeFile(target, `${JSON.stringify(schema, null, 2)}\n`)
}
