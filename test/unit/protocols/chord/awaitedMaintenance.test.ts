import { describe, expect, test } from 'vitest'
import { chordResult, chordRun, chordScenario } from '../../../support/scenarios.ts'

const JOIN = { do: 'join', node: 50, via: 15 }

test('12 rounds of maintain complete while stabilize also runs every second', { tags: ['slow'] }, () => {
  const scenario = chordScenario([JOIN, { do: 'maintain', rounds: 12 }], {
    config: { maintenance: { stabilize_ms: 1000 } },
    expect: [{ property: 'SuccessorsCorrect', outcome: 'holds' }],
  })
  const result = chordResult(scenario)
  expect(result.expect).toMatchObject([{ met: true }])
  expect(result.properties.Ideal).toBe('holds')
})

describe.each([
  ['lecture', 1],
  ['lecture', 3],
  ['paper', 3],
  ['corrected', 3],
])('variant %s with %i successors', (variant, successors) => {
  const scenario = (actions, maintenance, network = {}) =>
    chordScenario(actions, { config: { variant, successors, maintenance }, network })
  const crash = successors > 1 ? [{ do: 'crash', node: 20 }] : []

  test.each([
    ['stabilize', [JOIN, { do: 'stabilize', node: 50 }, { do: 'stabilize', node: 44 }]],
    ['fixFingers', [JOIN, { do: 'fixFingers', node: 50 }]],
    ['maintain', [JOIN, ...crash, { do: 'maintain', rounds: 3 }]],
  ])('%s has the same effect as without timers', (_, actions) => {
    // No timer fires during the run, so only the actions can repair the ring.
    const periodic = chordResult(scenario(actions, { stabilize_ms: 1e9 }))
    expect(periodic.nodes).toEqual(chordResult(scenario(actions, 'manual')).nodes)
  })

  test('the maintain action finishes although periodic rounds constantly overlap it', () => {
    const network = { latency_ms: { kind: 'uniform', min: 5, max: 15 } }
    const overlapping = scenario([JOIN, { do: 'maintain', rounds: 2 }], { stabilize_ms: 100 }, network)
    expect(chordRun(overlapping, 0).toEnd(50_000)).toBe(true)
    expect(chordResult(overlapping).properties.SuccessorsCorrect).toBe('holds')
  })
})

test('in the corrected variant, an action restarts a periodic stabilize and waits for it', () => {
  const config = {
    variant: 'corrected',
    successors: 2,
    nodes: [4, 20, 32, 50],
    state: { 4: { successors: [32, 50], predecessor: 50 } },
    maintenance: { stabilize_ms: 1e9 },
  }
  const actions = [
    { do: 'fire', node: 4, timer: { kind: 'stabilize' } },
    { do: 'stabilize', node: 4 },
  ]
  expect(chordResult(chordScenario(actions, { config })).node(4).successor).toBe(20)
})
