import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkLinearizability } from '../../../../src/engine/linearizability/checkLinearizability.ts'
import { type ConflictingOperation, findLinearizabilityConflict } from '../../../../src/labs/quorum/history/conflict.ts'
import { historyOperationsOfKey, keysUsedInRecording } from '../../../../src/labs/quorum/history/historyOperations.ts'
import { explainConflictingOperations } from '../../../../src/labs/quorum/history/historyText.ts'
import { linearizabilityVerdictAt } from '../../../../src/labs/quorum/history/keyVerdict.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { recordedQuorum } from '../../protocols/quorum/support.ts'

const put = (client: string, value: string, call: number, end: number): ConflictingOperation => ({
  client,
  verb: 'put',
  value,
  call,
  end,
})
const get = (client: string, value: string | null, call: number, end: number): ConflictingOperation => ({
  client,
  verb: 'get',
  value,
  call,
  end,
})

describe('the explanation of a linearizability violation', () => {
  test.each([
    [
      'NIL after a put that has returned: put [0,10], get → NIL [20,30]',
      [put('w', '1', 0, 10), get('r', null, 20, 30)],
      'nil',
    ],
    [
      'new, then NIL: put(1) [0,100], get → 1 [10,30], get → NIL [40,90]',
      [put('w', '1', 0, 100), get('a', '1', 10, 30), get('b', null, 40, 90)],
      'nil',
    ],
    [
      'an old value: its put, a newer put and the get run in sequence',
      [put('w', '1', 0, 10), put('w', '2', 20, 30), get('r', '1', 40, 50)],
      'crossed',
    ],
    [
      'new, then old, with both puts pending: the gets imply contradictory orders',
      [put('v', '1', 0, 99), put('w', '2', 1, 98), get('a', '1', 2, 10), get('b', '2', 11, 20), get('c', '1', 21, 30)],
      'crossed',
    ],
    [
      'two readers who see two puts in different orders',
      [
        put('v', '1', 0, 99),
        put('w', '2', 1, 98),
        get('a', '1', 2, 10),
        get('a', '2', 11, 20),
        get('b', '2', 3, 12),
        get('b', '1', 13, 21),
      ],
      'crossed',
    ],
    ['one reader who sees new, then old', [put('w', '1', 0, 99), get('r', '1', 1, 10), get('r', null, 11, 20)], 'nil'],
    [
      'one reader who sees one value, another, and the first again',
      [put('v', '1', 0, 99), put('w', '2', 1, 98), get('r', '1', 2, 10), get('r', '2', 11, 20), get('r', '1', 21, 30)],
      'crossed',
    ],
    ['a value before its put began', [get('a', '1', 0, 10), put('w', '1', 20, 30)], 'early'],
    ['a value that was never put', [get('a', '7', 0, 10)], 'invented'],
    [
      'a value that was put twice: the explanation names no pair',
      [put('w', '1', 0, 10), put('w', '2', 20, 30), put('v', '1', 0, 12), get('r', '1', 40, 50)],
      undefined,
    ],
  ] as const)('%s', (_, operations, kind) => {
    expect(findLinearizabilityConflict(operations)?.kind).toBe(kind)
    expect(explainConflictingOperations(operations)).toMatchSnapshot()
  })

  test('get → NIL [10,20] is no conflict with a put [0,10] that returns at the instant the get begins', () => {
    expect(findLinearizabilityConflict([put('w', '1', 0, 10), get('r', null, 10, 20)])).toBeUndefined()
  })

  test.each([
    ['quorum-new-then-old', 'nil'],
    ['quorum-n3-alone-nil', 'nil'],
    ['quorum-sloppy', 'nil'],
    ['quorum-stale-read', 'crossed'],
    ['quorum-lost-update', 'crossed'],
  ])('at the end of %s', (name, kind) => {
    const recording = recordedQuorum(publicScenario(name))
    const [key = ''] = keysUsedInRecording(recording)
    const verdict = linearizabilityVerdictAt(recording, key, recording.length)
    const set = verdict.linearizable === false ? verdict.violation : []
    const violating = historyOperationsOfKey(recording, key).filter(({ id }) => set.includes(id))
    expect(findLinearizabilityConflict(violating)?.kind).toBe(kind)
    expect(explainConflictingOperations(violating)).toMatchSnapshot()
  })
})

test('a history with unique values has a conflict exactly when it is not linearizable (Gibbons and Korach 1997)', {
  tags: ['slow'],
}, async () => {
  const instant = fc.integer({ min: 0, max: 14 })
  const operation = fc.record({
    verb: fc.constantFrom('put' as const, 'get' as const),
    value: fc.constantFrom('1', '2', '3', null),
    from: instant,
    lasts: fc.integer({ min: 0, max: 6 }),
    isPending: fc.boolean(),
  })
  const seen = { violated: 0, explained: 0 }
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 7 }), (drawn) => {
      const values = new Set<string>()
      const operations = drawn.flatMap(({ verb, value, from, lasts, isPending }, i): ConflictingOperation[] => {
        if (verb === 'get') return [get(`c${i}`, value, from, from + lasts)]
        if (value === null || values.has(value)) return []
        values.add(value)
        return [put(`c${i}`, value, from, isPending ? Infinity : from + lasts)]
      })
      const { verdict } = checkLinearizability(
        operations.map(({ verb, value, call, end }) => {
          const when = { key: 'k', call, return: end === Infinity ? null : end }
          return verb === 'put' ? { ...when, do: verb, value: value as string } : { ...when, do: verb, value }
        }),
      )
      seen[verdict === true ? 'explained' : 'violated']++
      expect(findLinearizabilityConflict(operations) === undefined).toBe(verdict)
    }),
    { numRuns: 3000 },
  )
  expect(Math.min(seen.violated, seen.explained)).toBeGreaterThan(300)
})
