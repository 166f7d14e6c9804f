/** @module-tag slow */
import { expect, test } from 'vitest'
import { computeLookupSuccessPageResults } from '../../../../src/page-models/chord/lookup-success/pageResults.ts'
import { measureLookupSuccessCurves } from '../../../../src/page-models/chord/lookup-success/successCurves.ts'

test('C5 (CS162 slide 30): with k = log M, almost all lookups survive the crash of half of the nodes', {
  tags: ['slow'],
}, async () => {
  const { nodes, correct } = await computeLookupSuccessPageResults('crashed=50')
  expect(Math.log2(nodes)).toBe(10)
  expect(correct[10]).toBeGreaterThanOrEqual(97)
  // With one successor, about half of the nodes have lost their only pointer to the next node.
  expect(correct[1]).toBeGreaterThan(35)
  expect(correct[1]).toBeLessThan(60)
})

test('C5: every curve starts at 100% and never rises', { tags: ['slow'] }, async () => {
  for (const { correctPercentages } of await measureLookupSuccessCurves()) {
    expect(correctPercentages[0]).toBe(100)
    expect(correctPercentages).toEqual(correctPercentages.toSorted((a, b) => b - a))
    expect(correctPercentages.at(-1)).toBeLessThan(90)
  }
})
