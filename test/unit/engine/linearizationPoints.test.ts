import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkLinearizability } from '../../../src/engine/linearizability/checkLinearizability.ts'
import { linearizationPoints } from '../../../src/engine/linearizability/linearizationPoints.ts'
import { shrinkNonLinearizableHistory } from '../../../src/engine/linearizability/minimizeViolation.ts'
import { LinearizationSearch } from '../../../src/engine/linearizability/registerSearch.ts'
import { histories } from '../../property/quorumArbitraries.ts'

const span = (call: number, end: number | null) => ({ call, return: end })

/** Expects each point to lie within its operation's interval, and not before the previous point. */
function expectPointsOf(order: readonly ReturnType<typeof span>[]) {
  const points = linearizationPoints(order)
  order.forEach((one, i) => {
    expect(points[i]).toBeGreaterThanOrEqual(Math.max(one.call, points[i - 1] ?? one.call))
    if (one.return !== null) expect(points[i]).toBeLessThanOrEqual(one.return)
  })
}

describe('linearization points', () => {
  test('each point is in the middle of the time range in which its operation can take effect', () => {
    expect(linearizationPoints([span(0, 10), span(20, 30)])).toEqual([5, 25])
    // The put must take effect before the get that saw it returns.
    expect(linearizationPoints([span(0, 100), span(10, 30), span(40, 90)])).toEqual([15, 20, 65])
  })

  test('an operation without a return takes effect as early as the order allows', () => {
    expect(linearizationPoints([span(0, 4), span(3, null), span(5, null)])).toEqual([2, 3, 5])
  })

  test('a final operation without a return is not placed before the previous operation', () => {
    expect(linearizationPoints([span(2, 5), span(1, null), span(0, null)])).toEqual([3.5, 3.5, 3.5])
  })

  test('for any feasible order, the points are within their intervals and in order', async () => {
    const before = fc.nat({ max: 5 })
    const after = fc.option(fc.nat({ max: 5 }), { nil: null, freq: 2 })
    const one = fc.record({ pause: fc.nat({ max: 3 }), before, after })
    await fc.assert(
      fc.property(fc.array(one, { maxLength: 8 }), (drawn) => {
        let instant = 0
        const order = drawn.map((each) => {
          instant += each.pause
          return span(instant - each.before, each.after === null ? null : instant + each.after)
        })
        expectPointsOf(order)
      }),
    )
  })

  test('for any linearizable history, the points are within their intervals and in witness order', async () => {
    let linearizable = 0
    await fc.assert(
      fc.property(histories, (history) => {
        const { verdict, witness } = checkLinearizability(history)
        if (verdict !== true) return
        linearizable++
        const order = witness.map((i) => history[i] as (typeof history)[number])
        expectPointsOf(order)
      }),
    )
    expect(linearizable).toBeGreaterThan(15)
  })
})

describe('the smallest violation', () => {
  const violates = (history: Parameters<typeof checkLinearizability>[0]) =>
    checkLinearizability(history).verdict === false

  test('put [0,10] and get → NIL [20,30] form a violation, but get → NIL [10,20] is allowed', () => {
    const history = (call: number, end: number) => [
      { do: 'put' as const, key: 'x', value: '1', call: 0, return: 10 },
      { do: 'get' as const, key: 'x', value: null, call, return: end },
    ]
    expect(checkLinearizability(history(20, 30))).toEqual({ verdict: false, witness: [0, 1] })
    expect(checkLinearizability(history(10, 20)).verdict).toBe(true)
  })

  test('is still a violation, and stops being one if any get is removed', { tags: ['slow'] }, async () => {
    let violations = 0
    await fc.assert(
      fc.property(histories, (history) => {
        const search = new LinearizationSearch(history, 50_000)
        if (search.run() !== false) return
        violations++
        const kept = shrinkNonLinearizableHistory(history, search.blocked, 50_000).map(
          (i) => history[i] as (typeof history)[number],
        )
        expect(violates(kept)).toBe(true)
        for (const one of kept) {
          const rest = kept.filter((other) => other !== one)
          if (one.do === 'get') expect(violates(rest)).toBe(false)
        }
      }),
      { numRuns: 500 },
    )
    expect(violations).toBeGreaterThan(100)
  })
})
