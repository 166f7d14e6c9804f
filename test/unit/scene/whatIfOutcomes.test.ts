import { expect, test } from 'vitest'
import { createMilestoneFromActionMark } from '../../../src/engine/kernel/milestone.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import {
  formatDeliveryOrderCount,
  formatOutcomeHeading,
  formatOutcomeName,
  groupDeliveryOrdersByOutcome,
  summarizeOutcomes,
} from '../../../src/features/what-if/outcomes.ts'

const properties = [{ name: 'Fresh', label: 'Gets are fresh' }]
const orderResult = (milestones, broken = []) => ({
  order: [],
  finds: [],
  milestones: milestones.map((id) => createMilestoneFromActionMark(id)),
  broken,
})
const reordering = { moved: 3, others: 0, total: 6 }
const summaryOf = (results, of = reordering) =>
  sentenceToText(summarizeOutcomes(of, groupDeliveryOrdersByOutcome(results, properties)))

test('outcomes differ by the milestones that only some orders reach, regardless of order or repetition', () => {
  const outcomes = groupDeliveryOrdersByOutcome(
    [
      orderResult(['put done', 'get returns old'], ['Fresh']),
      orderResult(['put done', 'get returns new']),
      orderResult(['get returns new', 'put done', 'put done']),
    ],
    properties,
  )
  expect(
    outcomes.map((outcome) => [outcome.results.length, formatOutcomeName(outcome, outcomes), outcome.violated]),
  ).toEqual([
    [2, 'get returns new', []],
    [1, 'get returns old', ['Gets are fresh']],
  ])
})

test('a hidden property does not distinguish outcomes', () => {
  expect(
    groupDeliveryOrdersByOutcome([orderResult(['done'], ['Fresh']), orderResult(['done'])], properties, ['Fresh']),
  ).toHaveLength(1)
})

test('the summary gives the number of orders per outcome, or says that all orders give the same result', () => {
  expect(
    summaryOf([orderResult(['new']), orderResult(['new']), orderResult(['old'], ['Fresh'])]),
  ).toMatchInlineSnapshot(
    `"Three messages are in flight. The result is “new” in 2 of the 6 delivery orders, and “old” in the other 1."`,
  )
  expect(summaryOf([orderResult([]), orderResult([], ['Fresh'])])).toMatchInlineSnapshot(
    `"Three messages are in flight. In 1 of the 6 delivery orders, “Gets are fresh” is violated."`,
  )
  expect(summaryOf([orderResult(['a']), orderResult(['b']), orderResult(['c'])])).toMatchInlineSnapshot(
    `"Three messages are in flight. The 6 delivery orders give three different results."`,
  )
  expect(summaryOf([orderResult(['done'])], { moved: 2, others: 5, total: 2 })).toMatchInlineSnapshot(
    `"Two of the 7 messages in flight are reordered. Both delivery orders give the same result."`,
  )
})

test('the heading of an outcome names its own events, or else the event that it ends with', () => {
  const headings = (results) => {
    const outcomes = groupDeliveryOrdersByOutcome(results, properties)
    return outcomes.map((outcome) => formatOutcomeHeading(outcome, outcomes))
  }
  expect(headings([orderResult(['put', 'new']), orderResult(['put', 'old'], ['Fresh'])])).toEqual(['new', 'old'])
  expect(headings([orderResult(['put', 'new']), orderResult(['put', 'new'])])).toEqual(['new'])
  expect([
    ...headings([orderResult([]), orderResult([], ['Fresh'])]),
    ...headings([orderResult([]), orderResult(['old'])]),
    formatDeliveryOrderCount(1, 6),
    formatDeliveryOrderCount(6, 6),
  ]).toMatchInlineSnapshot(`
    [
      "No invariant is violated",
      "An invariant is violated",
      "“old” does not happen",
      "old",
      "1 of the 6 delivery orders leads to this outcome.",
      "All 6 delivery orders lead to this outcome.",
    ]
  `)
})
