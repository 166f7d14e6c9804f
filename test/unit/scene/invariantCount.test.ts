import { expect, test } from 'vitest'
import { VERDICT_HOLDS, VERDICT_UNDECIDED } from '../../../src/engine/checker/property.ts'
import { countInvariantsWithWorstStatus } from '../../../src/scene/invariantStatus.ts'

const holds = { status: 'holds', verdict: VERDICT_HOLDS } as const
const unchecked = { status: 'pending', verdict: VERDICT_UNDECIDED } as const
const temporarilyFalse = { status: 'pending', verdict: { holds: false } } as const
const violated = { status: 'violated', verdict: { holds: false } } as const

test('only the invariants with the worst status are counted', () => {
  expect(countInvariantsWithWorstStatus([holds, holds, temporarilyFalse])).toEqual({ status: 'pending', count: 1 })
  expect(countInvariantsWithWorstStatus([holds, temporarilyFalse, violated])).toEqual({ status: 'violated', count: 1 })
})

test('an invariant that cannot be checked counts neither as true nor as false', () => {
  expect(countInvariantsWithWorstStatus([holds, holds, unchecked])).toEqual({ status: 'holds', count: 2 })
  expect(countInvariantsWithWorstStatus([unchecked])).toBeUndefined()
})
