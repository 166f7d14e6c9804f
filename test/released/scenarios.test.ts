/** @module-tag slow */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { simulate } from '../../src/engine/run/simulation.ts'
import { folder, openStored } from './support.ts'

// Stored scenario files and exported branches must give the results of release c050a76. Edit an expected result only
// if it was wrong, and say why in the commit.
const names = readdirSync(folder)
  .filter((file) => file.endsWith('.expected.json'))
  .map((file) => file.replace('.expected.json', ''))

const PROSE_FIELDS = new Set(['says', 'label', 'why', 'title', 'reason'])

function isProse(field, value) {
  return typeof value === 'string' && (PROSE_FIELDS.has(field) || (field === 'outcome' && value.includes(' ')))
}

/** Prose may be reworded, so any string matches it. */
const reviveExpected = (field, value) => (isProse(field, value) ? expect.any(String) : value)

/** The expected files keep every 64th entry of a long list. */
function sampleLongLists(_field, value) {
  if (!Array.isArray(value) || value.length <= 500) return value
  return { $length: value.length, $every: 64, $items: value.filter((_, i) => i % 64 === 0) }
}

test.each(names)('%s gives its released result', (name) => {
  const { protocol, scenario, strays } = openStored(`${name}.json`)
  const result = simulate(protocol, scenario)
  const exit = result.expect.every(({ met }) => met) ? 0 : 1
  const expected = JSON.parse(readFileSync(new URL(`${name}.expected.json`, folder), 'utf8'), reviveExpected)
  expect(strays).toEqual([])
  expect(JSON.parse(JSON.stringify({ exit, ...result }, sampleLongLists))).toMatchObject(expected)
})
