import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findChangedRecordKeys } from '../../src/engine/record/changedRecordKeys.ts'
import { produceNextState, unwrapDraftForReading } from '../../src/engine/record/draft.ts'
import { copyRecordWithStructuralSharing, fastObjectEntries } from '../../src/engine/record/sharedTable.ts'

const tableOf = (size) => Object.fromEntries(Array.from({ length: size }, (_, i) => [`k${i}`, { count: i }]))

const key = fc.oneof(
  fc.nat(40).map((i) => `k${i}`),
  fc.constantFrom('a', 'b', '7', '3'),
)
const edit = fc.record({ key, verb: fc.constantFrom('set', 'increment', 'delete', 'deleteMany', 'addMany') })
/** A step continues the latest version, or branches from an earlier version. */
const step = fc.record({ age: fc.constantFrom(0, 0, 0, 1, 3), edits: fc.array(edit, { maxLength: 3 }) })

function perform(table, { key, verb }): void {
  if (verb === 'set') table[key] = { count: -1 }
  else if (verb === 'delete') delete table[key]
  else if (verb === 'deleteMany') for (const name of Object.keys(table).slice(0, 20)) delete table[name]
  else if (verb === 'addMany') for (let i = 0; i < 20; i++) table[`${key}.${i}`] = { count: i }
  else if (key in table) table[key].count++
}

test('each version of a shared table equals a plain record with the same edits', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.constantFrom(30, 40, 250), fc.array(step, { maxLength: 10, size: 'max' }), (size, steps) => {
      const versions = [{ shared: tableOf(size), plain: tableOf(size) }]
      for (const { age, edits } of steps) {
        const parent = versions.at(-1 - age) ?? versions[0]
        const plain = structuredClone(parent.plain)
        const handler = ({ table }) => {
          for (const one of edits) perform(table, one)
        }
        handler({ table: plain })
        const shared = produceNextState({ table: parent.shared }, handler, ['table']).table
        versions.push({ shared, plain })
        const keys = new Set([...Object.keys(parent.plain), ...Object.keys(plain)])
        const changed = [...keys].filter((name) => parent.shared[name] !== shared[name])
        expect(findChangedRecordKeys(parent.shared, shared).sort()).toEqual(changed.sort())
      }
      for (const { shared, plain } of versions) {
        expect(JSON.stringify(shared)).toBe(JSON.stringify(plain))
        expect(JSON.stringify(fastObjectEntries(shared))).toBe(JSON.stringify(Object.entries(plain)))
        for (const name of ['a', 'b', 'k1', 'toString']) expect(name in shared).toBe(name in plain)
      }
    }),
    { seed: 3, numRuns: 200 },
  )
})

test('a small record stays plain', () => {
  expect(structuredClone(copyRecordWithStructuralSharing(tableOf(5)))).toEqual(tableOf(5))
})

test('unwrapDraftForReading skips the draft only until the handler may have changed the value', () => {
  const before = { table: tableOf(2) }
  produceNextState(before, ({ table }) => {
    expect(unwrapDraftForReading(table)).toBe(before.table)
    table.k1.count = 9
    expect(unwrapDraftForReading(table).k1.count).toBe(9)
  })
})
