import { expect, test } from 'vitest'
import { createVerdictFromViolations, undecidedVerdict, VERDICT_HOLDS } from '../../../src/engine/checker/property.ts'
import { formatInvariantStatus, invariantStatus } from '../../../src/scene/invariantStatus.ts'

const safety = { kind: 'always' }
const liveness = { kind: 'eventually' }

test('only an invariant that must always hold can be violated', () => {
  expect(invariantStatus(safety, VERDICT_HOLDS, {})).toBe('holds')
  expect(invariantStatus(safety, createVerdictFromViolations([44]), {})).toBe('violated')
  expect(invariantStatus(liveness, createVerdictFromViolations([44]), {})).toBe('pending')
  expect(invariantStatus(safety, undecidedVerdict('no reads yet'), {})).toBe('pending')
})

test('each status has its own text, and node and key numbers come with a noun', () => {
  const cases = [
    [safety, VERDICT_HOLDS],
    [liveness, createVerdictFromViolations([44, 50])],
    [safety, createVerdictFromViolations(['N1', 'N2', 'N3', 'N4', 'N5', 'N6'])],
    [{ ...liveness, offenderNoun: 'key' }, createVerdictFromViolations([46])],
    [safety, undecidedVerdict('no reads yet')],
  ]
  expect(
    cases.map(([property, verdict]) =>
      formatInvariantStatus(property, verdict, invariantStatus(property, verdict, {})),
    ),
  ).toMatchInlineSnapshot(`
    [
      "Holds at this step",
      "Temporarily false at nodes 44 and 50",
      "Violated for N1, N2, N3, N4, and 2 more",
      "Temporarily false for key 46",
      "No reads yet",
    ]
  `)
})
