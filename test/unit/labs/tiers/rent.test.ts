import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findIdleCapacityLabelCenter } from '../../../../src/labs/tiers/pages/own-or-rent/idleCardPosition.ts'
import {
  describeBreakEven,
  describeLoadProfile,
  formatCapacityPercent,
} from '../../../../src/labs/tiers/pages/own-or-rent/text.ts'
import { computeCapacityCosts, totalCostInCents } from '../../../../src/page-models/tiers/own-or-rent/costs.ts'
import {
  interpolateLoadBetweenPoints,
  LOAD_PRESETS,
} from '../../../../src/page-models/tiers/own-or-rent/loadProfiles.ts'
import {
  CLOUD_SERVICE_MODELS,
  formatProviderManagedLayers,
  formatUserManagedLayers,
} from '../../../../src/page-models/tiers/own-or-rent/serviceModels.ts'
import { ownOrRentUrlCodec } from '../../../../src/page-models/tiers/own-or-rent/urlState.ts'

const price = fc.integer({ min: 1, max: 20 })
const plans = fc.record({
  load: fc.constantFrom(12, 24).chain((slots) => fc.array(fc.nat(100), { minLength: slots, maxLength: slots })),
  owned: fc.nat(100),
  own_ct: price,
  rent_ct: price,
})

test('K1: if the peak load is ten times the mean, owning costs ten times as much as renting at the same price', () => {
  const costs = computeCapacityCosts({ ...ownOrRentUrlCodec.defaults, own_ct: 10, rent_ct: 10 })
  expect(costs).toMatchObject({ peak: 100, mean: 10, use: 0.1, turnedAway: 0 })
  expect([costs.owning, costs.renting].map(totalCostInCents)).toEqual([24_000, 2400])
})

test('K1: owning is cheaper than renting exactly above the break-even utilization that the page gives', async () => {
  await fc.assert(
    fc.property(plans, (plan) => {
      const { use, breakEven, owning } = computeCapacityCosts(plan)
      const { renting } = computeCapacityCosts({ ...plan, load: plan.load.map((need) => Math.min(need, plan.owned)) })
      expect(totalCostInCents(owning) < totalCostInCents(renting)).toBe(use > breakEven)
    }),
  )
  const [cheap, expensive] = [
    computeCapacityCosts(ownOrRentUrlCodec.defaults),
    computeCapacityCosts({ ...ownOrRentUrlCodec.defaults, own_ct: 10 }),
  ]
  expect([cheap.breakEven, expensive.breakEven]).toEqual([0.4, 1])
  expect(describeBreakEven(cheap)).toMatchInlineSnapshot(`"Owning is cheaper above 40% utilization"`)
  expect(describeBreakEven(expensive)).toMatchInlineSnapshot(`"Owning is never cheaper"`)
  expect(describeLoadProfile(ownOrRentUrlCodec.defaults.load, cheap)).toMatchInlineSnapshot(
    `"At 20:00 the load peaks at *100 machines*; the average is 10. If you own 100, you pay for 10 times the machine-hours that you use."`,
  )
})

test('K1: with infrastructure as a service, the user runs the application and the operating system', () => {
  const service = CLOUD_SERVICE_MODELS[2]
  expect(service.layers.slice(0, service.yours)).toEqual(['app', 'guestOs'])
  expect([formatUserManagedLayers(service), formatProviderManagedLayers(service)]).toMatchInlineSnapshot(`
    [
      "app, OS",
      "hypervisor, hardware",
    ]
  `)
})

test('the reported cheapest plan is the minimum over all numbers of owned machines', async () => {
  await fc.assert(
    fc.property(plans, (plan) => {
      const hours = plan.load.length === 12 ? 730 : 1
      const bills = Array.from({ length: 101 }, (_, own) =>
        plan.load.reduce((sum, need) => sum + hours * (own * plan.own_ct + Math.max(0, need - own) * plan.rent_ct), 0),
      )
      expect(totalCostInCents(computeCapacityCosts(plan).cheapest)).toBe(Math.min(...bills))
    }),
  )
})

test('zero load, zero owned machines and very small fractions are described correctly', () => {
  const load = LOAD_PRESETS.sale.map(() => 0)
  expect(computeCapacityCosts({ ...ownOrRentUrlCodec.defaults, load })).toMatchObject({ use: 0, turnedAway: 0 })
  expect(
    describeLoadProfile(load, computeCapacityCosts({ ...ownOrRentUrlCodec.defaults, load })),
  ).toMatchInlineSnapshot(`"The load is zero for the whole day. Drag on the chart to draw a load."`)
  expect(computeCapacityCosts({ ...ownOrRentUrlCodec.defaults, owned: 0 })).toMatchObject({ use: 0, turnedAway: 1 })
  expect([1 / 2400, 0.475, 0.999].map(formatCapacityPercent).map(Number.parseFloat)).toEqual([0.04, 47.5, 99.9])
})

test('a fast drag fills exactly the time slots that it crosses', () => {
  expect(
    interpolateLoadBetweenPoints([1, 1, 1, 1, 40, 1], { slot: 4, machines: 40 }, { slot: 1, machines: 10 }),
  ).toEqual([1, 10, 20, 30, 40, 1])
  expect(interpolateLoadBetweenPoints([1, 1, 1], { slot: 1, machines: 5 }, { slot: 1, machines: 9 })).toEqual([1, 9, 1])
})

test('the label for the idle share covers no bar', () => {
  const place = (load: number[]) =>
    findIdleCapacityLabelCenter(load, 100, 0, { width: 400, height: 100 }, { width: 200, height: 50 })
  expect(place([0, 90, 20, 0])).toEqual({ x: 300, y: 40 })
  expect(place([0, 90, 0, 90])).toBeUndefined()
})

test('every plan survives a round trip through the URL', async () => {
  await fc.assert(
    fc.property(plans, (plan) => {
      const place = { ...ownOrRentUrlCodec.defaults, ...plan }
      expect(ownOrRentUrlCodec.parse(ownOrRentUrlCodec.format(place))).toEqual({ state: place, errors: [] })
    }),
  )
})

test.each([
  'load=constructor',
  `load=${'1.'.repeat(12)}1`,
  `load=${'1.'.repeat(11)}101`,
  'owned=-1',
  'rent_ct=0',
  'show=x',
])('%s is rejected with a message', (rest) => {
  expect(ownOrRentUrlCodec.parse(rest)).toEqual({
    state: ownOrRentUrlCodec.defaults,
    errors: [expect.stringContaining(rest.split('=')[0])],
  })
})
