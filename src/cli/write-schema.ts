import { writeFile } from 'node:fs/promises'
import { scenarioJsonSchema } from './jsonSchema.ts'

// `npm run schema`: generates the file that scenarios refer to in "$schema" from the schemas in the code.
const target = new URL('../../public/scenario.schema.json', import.meta.url)
await writeFile(target, `${JSON.stringify(await scenarioJsonSchema(), null, 2)}\n`)
