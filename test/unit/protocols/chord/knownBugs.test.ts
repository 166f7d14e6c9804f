import { describe, expect, test } from 'vitest'
import { isPropertyViolated, type Property, type PropertyVerdict } from '../../../../src/engine/checker/property.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { chordProperties } from '../../../../src/protocols/chord/checks/properties.ts'
import { chordResult, chordScenario, publicScenario, recordedChord } from '../../../support/scenarios.ts'

/** Returns the kind, node and index of the first step that violates a property. */
function firstViolation(scenario: Scenario, property: string) {
  const recording = recordedChord(scenario)
  const index = chordProperties.properties.findIndex(({ name }) => name === property)
  const step = recording.steps.find(({ verdicts }) => verdicts[index]?.holds === false)
  return step && { kind: step.kind, node: step.node, index: step.index }
}

/** Appends actions to a scenario. */
function withMoreActions(scenario: Scenario, ...actions: Scenario['actions']): Scenario {
  return { ...scenario, actions: [...scenario.actions, ...actions] }
}

const SAFETY_PROPERTIES = ['AtLeastOneRing', 'AtMostOneRing', 'OrderedRing', 'ConnectedAppendages', 'OneLiveSuccessor']

describe('Zave 2012, figure "AtMostOneRing": an ideal ring of nodes 25 and 60 with r = 2', () => {
  const scenario = publicScenario('chord-broken-two-rings')

  test('before the crashes, node 25 has the list [31, 25], because stabilize replaced only the first entry', () => {
    const failing = scenario.actions.findIndex((action) => action.do === 'crash')
    const { node, properties } = chordResult({ ...scenario, actions: scenario.actions.slice(0, failing) })
    expect([node(25), node(60)]).toMatchObject([{ successors: [31, 25] }, { successors: [19, 60] }])
    expect(properties.AtMostOneRing).toBe('holds')
  })

  test('the ring splits at step 38, when node 19 is the second node to crash', () => {
    expect(firstViolation(scenario, 'AtMostOneRing')).toEqual({ kind: 'crash', node: 19, index: 38 })
    expect(firstViolation(scenario, 'AtLeastOneRing')).toBeUndefined()
  })

  test('after update(25) and update(60), there are two rings of one node each', () => {
    const { node, properties } = chordResult(scenario)
    expect([node(25).successor, node(60).successor]).toEqual([25, 60])
    expect(properties).toMatchObject({ AtMostOneRing: 'violated', AtLeastOneRing: 'holds' })
  })

  test('50 more rounds of maintenance do not merge the two rings', () => {
    const { properties, node } = chordResult(withMoreActions(scenario, { do: 'maintain', rounds: 50 }))
    expect([properties.AtMostOneRing, node(25).successor, node(60).successor]).toEqual(['violated', 25, 60])
  })

  test('the split is permanent, because a round of maintenance no longer changes any pointer', () => {
    const ringsAfter = (rounds: number) => {
      const { nodes } = chordResult(withMoreActions(scenario, { do: 'maintain', rounds }))
      return nodes.map(({ id, alive, successor, predecessor }) => ({ id, alive, successor, predecessor }))
    }
    expect(ringsAfter(3)).toEqual(ringsAfter(2))
  })

  test('the corrected protocol, starting with fewer than r + 1 members, keeps one ring at every step and becomes ideal', () => {
    const corrected = publicScenario('chord-broken-two-rings-corrected')
    expect(corrected.actions).toEqual(scenario.actions)
    for (const property of SAFETY_PROPERTIES)
      expect([property, firstViolation(corrected, property)]).toEqual([property, undefined])
    const { properties } = chordResult(withMoreActions(corrected, { do: 'maintain', rounds: 3 }))
    expect(properties.Ideal).toBe('holds')
  })
})

describe('Zave 2012, figure "AtLeastOneRing": node 12 creates a ring, and nodes 6 and 10 join', () => {
  const scenario = publicScenario('chord-broken-no-ring')

  test('before step 35, node 12 has predecessor 10, and the successor list of node 6 contains only node 12', () => {
    const frame = recordedChord(scenario).frame(34)
    expect(frame.state(12)?.predecessor).toBe(10)
    expect(new Set([frame.state(6)?.successor, ...(frame.state(6)?.backups ?? [])])).toEqual(new Set([12]))
  })

  test('no ring remains at step 35, when node 6 adopts the dead node 10', () => {
    const found = firstViolation(scenario, 'AtLeastOneRing')
    expect(found).toEqual({ kind: 'message', node: 6, index: 35 })
    const step = recordedChord(scenario).step(found?.index as number)
    expect([step?.input, step?.after?.successor]).toMatchObject([{ kind: 'predecessor', predecessor: 10 }, 10])
  })

  test('further maintenance does not restore a ring', () => {
    const { properties } = chordResult(withMoreActions(scenario, { do: 'maintain', rounds: 50 }))
    expect(properties.AtLeastOneRing).toBe('violated')
  })

  test('without the crash of node 10, the ring does not break', () => {
    const actions = scenario.actions.filter((action) => action.do !== 'crash')
    expect(firstViolation({ ...scenario, actions }, 'AtLeastOneRing')).toBeUndefined()
  })

  test('the corrected protocol, starting with fewer than r + 1 members, keeps one ring at every step', () => {
    const corrected = publicScenario('chord-broken-no-ring-corrected')
    expect(corrected.actions).toEqual(scenario.actions)
    for (const property of SAFETY_PROPERTIES)
      expect([property, firstViolation(corrected, property)]).toEqual([property, undefined])
    const { properties } = chordResult(withMoreActions(corrected, { do: 'maintain', rounds: 3 }))
    expect(properties.Ideal).toBe('holds')
  })
})

describe("Zave's assumption of r + 1 members in the corrected scenarios", () => {
  const index = chordProperties.properties.findIndex(({ name }) => name === 'SufficientPrincipals')
  const property = chordProperties.properties[index] as Property

  test.each(['two-rings', 'no-ring'])(
    '%s starts with fewer than r + 1 members, which is outside the assumption, so no step counts as a violation',
    (name) => {
      const scenario = publicScenario(`chord-broken-${name}-corrected`)
      const { initialVerdicts, steps } = recordedChord(scenario)
      const statuses = [initialVerdicts, ...steps.map(({ verdicts }) => verdicts)].map((verdicts) => {
        const verdict = verdicts[index] as PropertyVerdict
        if (verdict.outside !== undefined) return 'outside'
        return verdict.holds ? 'holds' : isPropertyViolated(property, verdict, scenario.config) ? 'broken' : 'pending'
      })
      expect(statuses).toContain('outside')
      const reasons = [initialVerdicts, ...steps.map(({ verdicts }) => verdicts)].flatMap(
        (verdicts) => verdicts[index]?.outside ?? [],
      )
      expect([...new Set(reasons)]).toMatchSnapshot()
      expect(statuses.at(-1)).toBe('pending')
      expect(statuses).not.toContain('broken')
    },
  )

  test('a ring that starts with r + 1 members violates the invariant when a crash leaves only two', () => {
    for (const variant of ['corrected', 'paper']) {
      const scenario = chordScenario(
        [
          { do: 'lookup', from: 4, key: 30 },
          { do: 'crash', node: 20 },
        ],
        { config: { nodes: [4, 20, 44], successors: 2, variant } },
      )
      const { initialVerdicts, steps } = recordedChord(scenario)
      expect(isPropertyViolated(property, initialVerdicts[index] as PropertyVerdict, scenario.config)).toBe(false)
      const broken = steps.filter(({ verdicts }) =>
        isPropertyViolated(property, verdicts[index] as PropertyVerdict, scenario.config),
      )
      expect(broken.map(({ kind }) => kind)).toEqual(variant === 'corrected' ? ['crash'] : [])
    }
  })
})

test.each(['two-rings', 'two-rings-corrected', 'no-ring', 'no-ring-corrected'])(
  'the summary of broken-%s says what to watch and cites its source in two lines',
  (name) => {
    const { summary } = publicScenario(`chord-broken-${name}`)
    expect(summary).toMatchSnapshot()
    expect(summary).toMatch(name.endsWith('corrected') ? /Zave 2017/ : /Zave 2012/)
    expect(summary.length).toBeLessThanOrEqual(140)
  },
)
