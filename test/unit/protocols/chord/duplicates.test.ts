import { expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { chordResult, chordRun, chordScenario, recordedChord } from '../../../support/scenarios.ts'

const RING = { bits: 8, nodes: { count: 64, placement: 'even' } }
const LOOKUP = { do: 'lookup', from: 0, key: 250 }
const REORDERING = { kind: 'uniform', min: 1, max: 100 }

test('one lookup over 63 hops at duplication 0.3 finds its owner in fewer than 200 steps', () => {
  const scenario = chordScenario([LOOKUP], { config: RING, network: { duplication: 0.3 } })
  expect(chordRun(scenario, 200).isSettled).toBe(true)
  expect(chordResult(scenario).operations).toMatchObject([{ owner: 252, hops: 63, ok: true }])
})

test.each([
  ['a recursive lookup', {}, LOOKUP],
  ['an iterative lookup', { mode: 'iterative' }, LOOKUP],
  ['an acknowledged lookup', { variant: 'paper', successors: 2 }, LOOKUP],
  ['an acknowledged iterative lookup', { variant: 'corrected', successors: 2, mode: 'iterative' }, LOOKUP],
  ['a join', {}, { do: 'join', node: 250, via: 0 }],
  ['an acknowledged join', { variant: 'corrected', successors: 2 }, { do: 'join', node: 250, via: 0 }],
  ['a pass over the fingers', {}, { do: 'fixFingers', node: 0 }],
])('%s takes at most twice as many steps if every message arrives twice', (_, config, action) => {
  const scenario = (duplication: number) =>
    chordScenario([action], {
      config: { ...RING, ...config },
      network: { latency_ms: REORDERING, duplication },
    })
  const once = chordResult(scenario(0))
  expect(chordRun(scenario(1), 2 * once.steps).isSettled).toBe(true)
  expect(chordResult(scenario(1))).toMatchObject({ nodes: once.nodes, operations: once.operations })
})

test('reordered messages are not mistaken for duplicates', () => {
  const lookups = Array.from({ length: 30 }, (_, i) => ({ do: 'lookup', from: 4, key: 30 + i, at_ms: 0 }))
  const scenario = chordScenario(lookups, { network: { latency_ms: REORDERING, duplication: 0.5 } })
  expect(chordResult(scenario).operations.map(({ ok }) => ok)).toEqual(lookups.map(() => true))
})

test('a node that rejoins continues its sequence numbers', () => {
  const lookup = { do: 'lookup', from: 4, key: 18 }
  const actions = [lookup, { do: 'leave', node: 4 }, { do: 'join', node: 4, via: 8 }, lookup]
  const { operations } = chordResult(chordScenario(actions, { network: { duplication: 1 } }))
  expect(operations.map(({ owner }) => owner)).toEqual([20, 20])
})

test('a discarded duplicate changes no state, and the narration explains it', () => {
  const scenario = chordScenario([{ do: 'lookup', from: 4, key: 18 }], { network: { duplication: 1 } })
  const [, original, duplicate] = recordedChord(scenario).steps
  expect([original.node, original.sent.length]).toEqual([8, 2])
  expect([duplicate.node, duplicate.sent.length]).toEqual([8, 0])
  expect(duplicate.after).toBe(duplicate.before)
  expect(sentenceToText(duplicate.notes[0].says)).toMatchInlineSnapshot(
    `"Node 8 discards the duplicate, because it has already received this message from node 4"`,
  )
})
