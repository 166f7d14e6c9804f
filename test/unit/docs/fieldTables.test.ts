import { readdirSync, readFileSync } from 'node:fs'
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

test('the table of `show` keys has every key that a built-in lecture or scenario uses', () => {
  const used = new Set<string>()
  for (const folder of ['lectures', 'scenarios'].map((name) => new URL(`../../../public/${name}/`, import.meta.url))) {
    for (const file of readdirSync(folder).filter((name) => name.endsWith('.json'))) {
      JSON.parse(readFileSync(new URL(file, folder), 'utf8'), (field, value) => {
        if (field === 'show') for (const key of Object.keys(value)) used.add(key)
        return value
      })
    }
  }
  const keysOfEveryLab = ['pseudocode', 'table', 'controls']
  const isListed = (key: string) =>
    keysOfEveryLab.includes(key) || regions.get('show keys')?.includes(`\n| \`${key}\` |`)
  expect(used.size).toBeGreaterThan(50)
  expect([...used].filter((key) => !isListed(key))).toEqual([])
})

test('a missing end marker is an error, so handwritten text is not overwritten', () => {
  const page = '<!-- generated: config raft -->\nText\n<!-- generated: actions raft -->\n<!-- end generated -->'
  expect(() => fillRegions(page, regions)).toThrow('end generated')
})
