import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { DOCS_FOLDER, fillRegions, pageNames, regionNames } from '../../../scripts/field-tables/pages.ts'
import { generateRegions } from '../../../scripts/field-tables/regions.ts'
import {
  actionName,
  actionsOf,
  fieldNames,
  fieldOf,
  labOf,
  readScenarioSchema,
} from '../../../scripts/field-tables/schema.ts'

const schema = readScenarioSchema()
const regions = generateRegions(schema)
const pages = pageNames()
  .map((name) => ({ name, text: readFileSync(new URL(name, DOCS_FOLDER), 'utf8') }))
  .filter(({ text }) => regionNames(text).length > 0)

test.each(pages)('$name has the tables that `npm run schema` writes', ({ text }) => {
  expect(text).toBe(fillRegions(text, regions))
})

test('every generated table appears in the manual once', () => {
  expect(pages.flatMap(({ text }) => regionNames(text)).sort()).toEqual([...regions.keys()].sort())
})

test('the MapReduce and HDFS tables together have a row for every field and action of the lab', () => {
  const lab = labOf(schema, 'mapreduce')
  const tables = ['config mapreduce', 'config hdfs', 'actions mapreduce', 'actions hdfs', 'shared actions']
    .map((name) => regions.get(name))
    .join('\n')
  const names = [...fieldNames(fieldOf(lab, 'config')), ...actionsOf(lab).map(actionName)]
  expect(names.filter((name) => !tables.includes(`\n| \`${name}\` |`))).toEqual([])
})

test('a missing end marker is an error, so handwritten text is not overwritten', () => {
  const page = '<!-- generated: config raft -->\nText\n<!-- generated: actions raft -->\n<!-- end generated -->'
  expect(() => fillRegions(page, regions)).toThrow('end generated')
})
