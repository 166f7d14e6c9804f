import { describe, expect, test } from 'vitest'
import { resultOfRecorder } from '../../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../../src/engine/record/recorder.ts'
import { lastPseudocodeLineId } from '../../../../src/engine/record/step.ts'
import { buildOverlayViewModel } from '../../../../src/labs/overlays/model/overlayViewModel.ts'
import { narratedOverlayProtocol } from '../../../../src/narration/overlays/protocol.ts'
import { OVERLAY_NAMES } from '../../../../src/protocols/overlays/config.ts'
import { overlayScenario, responsibleFor } from '../../../support/overlays.ts'

const NODES = [36, 29, 52, 12, 18, 43, 4, 60, 23, 47, 8, 34, 50, 21, 56, 62]
const configOf = (overlay) => ({ overlay, bits: 6, nodes: NODES, k: 2, leaves: 4, keys: { 26: 'V' } })
const SCRIPTS = {
  lookup: [{ do: 'lookup', from: 36, key: 20 }],
  put: [{ do: 'put', from: 36, key: 20, value: 'W' }],
  get: [{ do: 'get', from: 60, key: 26 }],
  join: [{ do: 'join', node: 27, via: 43 }],
  repair: [
    { do: 'crash', node: 21 },
    { do: 'repair', node: 23 },
  ],
}
const MAX_STEPS = 5000

/** The step limit makes a runaway run fail the test before it exhausts memory. */
function record(config, actions, network) {
  const recorder = new Recorder(narratedOverlayProtocol, overlayScenario(config, actions, { network }))
  expect(recorder.advance(MAX_STEPS)).toBe(true)
  const { recording } = recorder
  const deliveries = recording.steps.filter(({ kind }) => kind === 'message')
  const discarded = deliveries.filter((step) => lastPseudocodeLineId(step) === 'receive.duplicate')
  const { nodes, operations, properties } = resultOfRecorder(recorder)
  return {
    recording,
    discarded,
    outcome: { handled: deliveries.length - discarded.length, nodes, operations, properties },
  }
}

describe.each(OVERLAY_NAMES)('%s', (overlay) => {
  test.each(Object.keys(SCRIPTS))(
    '%s handles the same messages with and without duplication',
    { tags: ['slow'] },
    (name) => {
      const run = (duplication) => record(configOf(overlay), SCRIPTS[name], { duplication })
      const { outcome } = run(0)
      const [some, all] = [run(0.3), run(1)]
      expect(some.outcome).toEqual(outcome)
      expect(all.outcome).toEqual(outcome)
      expect(all.discarded.length).toBeGreaterThan(0)
      expect(all.discarded.length).toBeLessThanOrEqual(outcome.handled)
    },
  )

  test.each([0.3, 1])('reordered messages are handled exactly once at duplication %d', (duplication) => {
    const config = configOf(overlay)
    const lookups = [20, 21, 22, 23].map((key) => ({ do: 'lookup', from: 36, key, at_ms: 0 }))
    const latency_ms = { kind: 'uniform', min: 1, max: 30 }
    const { recording, discarded, outcome } = record(config, lookups, { duplication, latency_ms })
    const distinct = new Set(recording.messages.map(({ from, to, message }) => JSON.stringify([from, to, message])))
    expect(discarded.length).toBeGreaterThan(0)
    expect(outcome.handled).toBe(distinct.size)
    expect(outcome.operations.map(({ owner }) => owner)).toEqual(
      lookups.map(({ key }) => responsibleFor(key, outcome.nodes, config)),
    )
  })
})

test.each([0.3, 1])('a CAN lookup of 32 hops takes at most 4 steps per hop at duplication %d', (duplication) => {
  const config = { overlay: 'can', bits: 8, dimensions: 1, nodes: { count: 64, placement: 'even' } }
  const { recording, outcome } = record(config, [{ do: 'lookup', from: 0, key: 128 }], { duplication })
  expect(outcome.operations).toMatchObject([{ owner: 128, hops: 32, ok: true }])
  // The steps are the command, a query and its acknowledgment per hop, and the reply. Each message arrives at most
  // twice.
  expect(recording.length).toBeLessThanOrEqual(1 + 2 * (2 * 32 + 1))
})

test('the figure does not show a node that discards a duplicate as the end of the path', () => {
  const { recording, discarded } = record(configOf('pastry'), SCRIPTS.lookup, { duplication: 1 })
  const { index, node } = discarded.find(({ input }) => input.kind === 'route')
  expect(buildOverlayViewModel(recording.frame(index)).request.hops.at(-1)).toMatchObject({
    id: 36,
    forwarded: { to: node },
  })
})
