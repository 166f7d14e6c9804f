import { readFileSync, writeFileSync } from 'node:fs'
import { EXAMPLE_SOURCES, readExampleSource } from '../src/protocols/custom/examples.ts'

const SOURCE_FIELD = /"source": "(?:[^"\\]|\\.)*"/

// `npm run examples` copies each file in public/protocols into its scenarios, because a scenario file contains its
// code. It replaces only the one field, so that the rest of a scenario keeps its formatting.
for (const [name, example] of Object.entries(EXAMPLE_SOURCES)) {
  const file = new URL(`../public/scenarios/${name}.json`, import.meta.url)
  const field = `"source": ${JSON.stringify(readExampleSource(example))}`
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(SOURCE_FIELD, () => field),
  )
}
