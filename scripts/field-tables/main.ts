import { readFileSync, writeFileSync } from 'node:fs'
import { DOCS_FOLDER, fillRegions, pageNames } from './pages.ts'
import { generateRegions } from './regions.ts'
import { readScenarioSchema } from './schema.ts'

// The second half of `npm run schema`: rewrites the manual's generated regions from the JSON Schema and the app.
const regions = generateRegions(readScenarioSchema())
for (const name of pageNames()) {
  const file = new URL(name, DOCS_FOLDER)
  const page = readFileSync(file, 'utf8')
  const filled = fillRegions(page, regions)
  if (filled !== page) writeFileSync(file, filled)
}
