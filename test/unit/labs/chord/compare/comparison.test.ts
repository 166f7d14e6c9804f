import { describe, expect, test } from 'vitest'
import { describeFirstLiveSuccessors } from '../../../../../src/labs/chord/layout/bestSuccessors.ts'
import { formatRingCount, formatRingMembers } from '../../../../../src/labs/chord/model/ringCycles.ts'
import {
  type ChordVariantComparison,
  findTimelinePositionsOfActions,
  getVariantInvariantStatuses,
  type VariantRunWithViolations,
  variantStepAtTimelinePosition,
} from '../../../../../src/labs/chord/pages/variants/variantComparison.ts'
import {
  describeActionAtTimelinePosition,
  describeChordVariantStatuses,
  describeVariantViolations,
  violatesRingCountInvariant,
} from '../../../../../src/labs/chord/pages/variants/variantText.ts'
import { analyzeChordRing } from '../../../../../src/protocols/chord/checks/ringSurvey.ts'
import { publicScenario } from '../../../../support/scenarios.ts'
import { comparisonOf } from './support.ts'

const actionAt = ({ script, alignment }: ChordVariantComparison, position: number) =>
  script[alignment.partAt(position) - 1]

/** Returns the contents of each column at a timeline position. */
function at(comparison: ChordVariantComparison, position: number) {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(variantStepAtTimelinePosition(comparison, index, position))
    const standings = getVariantInvariantStatuses(comparison, column, frame)
    return {
      variant: column.variant,
      rings: formatRingCount(frame),
      cycles: analyzeChordRing(frame).cycles,
      members: formatRingMembers(frame),
      violated: standings.flatMap(({ property, state }) => (state === 'violated' ? property.name : [])),
      goingOn: describeFirstLiveSuccessors(frame),
      ringsBroken: violatesRingCountInvariant(standings),
      broken: describeVariantViolations(standings),
      standings,
    }
  })
}

describe('Zave 2012, figure "AtMostOneRing", under the three variants', () => {
  test('at the end, the paper variant has two rings of one node each, and the other variants have one ring', async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    const end = at(comparison, comparison.alignment.length)
    expect(end.map(({ variant, members }) => [variant, members])).toEqual([
      ['lecture', '25 → 60 → 25'],
      ['paper', '25 → 25; 60 → 60'],
      ['corrected', '25 → 60 → 25'],
    ])
    expect(end.map(({ violated }) => violated)).toEqual([[], ['AtMostOneRing', 'ValidSuccessorList'], []])
    expect(describeChordVariantStatuses(end)).toMatchInlineSnapshot(
      `"lecture: one ring; paper: two rings, violates “At most one ring exists”, “Successor lists skip no live node”; corrected: one ring."`,
    )
  })

  test('the text names each first live successor, which explains why there is one ring although an arrow ends at dead node 19', async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    const [lecture, , corrected] = at(comparison, comparison.alignment.length)
    expect(lecture?.goingOn).toBe('')
    expect(corrected?.goingOn.match(/\d+/g)).toEqual(['25', '60', '60', '25'])
    expect(corrected?.goingOn).toMatchInlineSnapshot(
      `"Node 25’s first live successor is node 60; Node 60’s first live successor is node 25"`,
    )
  })

  test('the ring count is marked only if it is wrong, and other violations are named', async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    expect(at(comparison, comparison.alignment.length)[1]?.ringsBroken).toBe(true)
    const paper = at(comparison, comparison.columns[1]?.broken[0]?.from)[1]
    expect([paper?.cycles.length, paper?.ringsBroken, paper?.violated]).toEqual([1, false, ['ValidSuccessorList']])
    expect(paper?.broken).toMatchInlineSnapshot(`"violates “Successor lists skip no live node”"`)
  })

  test('Zave’s invariant is checked only for her corrected variant', async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    const checked = at(comparison, comparison.alignment.length).map(({ variant, standings }) => [
      variant,
      standings.flatMap(({ property: { name } }) => (/Live|Principals/.test(name) ? [name] : [])),
      standings.length,
    ])
    expect(checked).toEqual([
      ['lecture', [], 9],
      ['paper', [], 9],
      ['corrected', ['OneLiveSuccessor', 'SufficientPrincipals'], 11],
    ])
  })

  test('the ring breaks when node 19 fails, and the column gives that step', async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    const breaks = comparison.alignment.positionOf(1, 38)
    expect(actionAt(comparison, breaks)).toMatchObject({ do: 'crash', node: 19 })
    expect(describeActionAtTimelinePosition(comparison, breaks)).toMatchInlineSnapshot(`"Action 8 of 10: crash 19"`)
    expect(at(comparison, breaks - 1).map(({ broken }) => broken)).toEqual([undefined, undefined, undefined])
    const paper = at(comparison, breaks)[1]
    expect(paper?.standings.find(({ property }) => property.name === 'AtMostOneRing')).toMatchObject({
      state: 'violated',
      since: 38,
      where: [60],
    })
  })

  test('the timeline is red exactly where an invariant is violated', { tags: ['slow'] }, async () => {
    const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
    comparison.columns.forEach((column: VariantRunWithViolations, index) => {
      for (let position = 0; position <= comparison.alignment.length; position++) {
        const isRed = column.broken.some(({ from, to }) => from <= position && position <= to)
        expect([position, isRed]).toEqual([position, at(comparison, position)[index]?.broken !== undefined])
      }
    })
  })
})

test('Zave 2012, figure "AtLeastOneRing": at the end, the paper variant has no ring and the other variants have one', async () => {
  const comparison = await comparisonOf(publicScenario('chord-broken-no-ring'))
  const end = at(comparison, comparison.alignment.length)
  expect(end.map(({ cycles }) => cycles.length)).toEqual([1, 0, 1])
  expect(end[1]?.rings).toMatchInlineSnapshot(`"no ring"`)
  expect(actionAt(comparison, comparison.columns[1]?.broken[0]?.from)).toBe(comparison.script[7])
  expect(describeActionAtTimelinePosition(comparison, comparison.columns[1]?.broken[0]?.from)).toMatchInlineSnapshot(
    `"Action 8 of 8: stabilize 6"`,
  )
})

test('a result that all variants share is stated once', async () => {
  const comparison = await comparisonOf(publicScenario('chord-join-50'))
  const [{ rings }] = at(comparison, 0)
  expect(describeChordVariantStatuses(at(comparison, 0)).split(rings)).toHaveLength(2)
  expect(describeChordVariantStatuses(at(comparison, 0))).toMatchInlineSnapshot(`"All three versions: one ring."`)
  expect(describeActionAtTimelinePosition(comparison, 0)).toMatchInlineSnapshot(`"Start"`)
})

test('at the last position every run is at its end, including background events', async () => {
  const comparison = await comparisonOf(publicScenario('chord-replicas-15'))
  const { alignment, columns } = comparison
  expect(columns.map((_, index) => variantStepAtTimelinePosition(comparison, index, alignment.length))).toEqual(
    columns.map(({ recording }) => recording.length),
  )
})

test('stepping by action goes to the first step of each action', async () => {
  const comparison = await comparisonOf(publicScenario('chord-broken-two-rings'))
  const starts = findTimelinePositionsOfActions(comparison)
  expect(starts.map((start) => comparison.alignment.partAt(start))).toEqual(Array.from({ length: 10 }, (_, i) => i + 1))
  for (const start of starts) {
    const steps = comparison.columns.map(({ recording }, index) =>
      recording.step(variantStepAtTimelinePosition(comparison, index, start)),
    )
    for (const step of steps) expect(['command', 'crash']).toContain(step?.kind)
  }
})
