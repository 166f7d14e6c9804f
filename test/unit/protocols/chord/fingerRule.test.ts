import { describe, expect, test } from 'vitest'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { chordResult, chordScenario, recordedChord } from '../../../support/scenarios.ts'

const LOOKUP = [{ do: 'lookup', from: 4, key: 44 }]
const withFingers = (actions, config) => chordScenario(actions, { config: { routing: 'finger', ...config } })

describe('a finger that equals the key', () => {
  test('is not followed by default', () => {
    expect(chordResult(withFingers(LOOKUP, {})).operations[0].path).toEqual([4, 20, 32, 35, 44])
  })

  test.each([
    ['lecture', 'recursive'],
    ['lecture', 'iterative'],
    ['paper', 'recursive'],
    ['corrected', 'iterative'],
  ])('is followed with the rule atMostKey (%s, %s)', (variant, mode) => {
    const scenario = withFingers(LOOKUP, { fingerRule: 'atMostKey', variant, mode, successors: 2 })
    expect(chordResult(scenario).operations).toMatchObject([{ path: [4, 44], owner: 44, ok: true }])
  })

  test('answers even if it knows no predecessor', () => {
    const scenario = withFingers(LOOKUP, { fingerRule: 'atMostKey', state: { 44: { successors: [58] } } })
    expect(chordResult(scenario).operations[0].path).toEqual([4, 44])
  })
})

test('the pseudocode and the narration follow the finger rule and the numbering', () => {
  const scenario = withFingers([...LOOKUP, { do: 'fixFingers', node: 4 }], { fingerRule: 'atMostKey', firstFinger: 1 })
  const recording = recordedChord(scenario)
  const lines = narratedChordProtocol.listing(scenario).flatMap((procedure) => procedure.lines)
  expect([
    ...lines.filter(({ id }) => ['closest.for', 'closest.if', 'fix.ask'].includes(id)).map(({ text }) => text),
    ...recording
      .step(1)
      .notes.filter(({ line }) => line?.startsWith('closest.'))
      .map(({ value }) => value),
    ...[1, 4].map((step) => narrateStepAsText(recording.step(step), narratedChordProtocol)),
  ]).toMatchInlineSnapshot(`
    [
      "for i = m downto 1",
      "if finger[i] ∈ (n, id]",
      "x = n.find_successor(n + 2^(i−1))",
      "44 ∈ (4, 44]",
      "i = 6",
      "44",
      "Node 4 sends the lookup to node 44, the closest node that it knows at or before key 44. The distance to the key shrinks from 40 to 0.",
      "Node 4 runs fix_fingers() and keeps node 8 as fingers 1 to 3. It looks up identifier 12, the start of finger 4. It sends find_successor(12) to node 8.",
    ]
  `)
})
