import { expect, test } from 'vitest'
import { chordResult, chordScenario } from '../../../support/scenarios.ts'

const config = { bits: 8, nodes: [19, 41, 77, 120, 164, 201, 243], routing: 'finger', variant: 'paper' }

test.each(['lookup', 'get'])('a %s that ends at the first live node is ok although the ring is broken', (verb) => {
  const actions = [
    { do: 'crash', node: 41 },
    { do: verb, from: 164, key: 30 },
  ]
  const { operations, properties } = chordResult(chordScenario(actions, { config }))
  expect(properties.AtLeastOneRing).toBe('violated')
  expect(operations).toMatchObject([{ owner: 77, ok: true }])
})

test('a lookup that skips a live node of a broken ring is not ok', () => {
  // Node 19 has no finger to node 77, so it falls back to node 120.
  const actions = [
    { do: 'crash', node: 60 },
    { do: 'lookup', from: 164, key: 30 },
  ]
  const skipping = { ...config, nodes: [19, 60, 77, 120, 164, 201, 243] }
  const { operations } = chordResult(chordScenario(actions, { config: skipping }))
  expect(operations).toMatchObject([{ owner: 120, ok: false }])
})

test('a node that the ring does not point to yet is still the correct owner of its keys', () => {
  const state = { 8: { successors: [20], predecessor: 4 } }
  const { operations } = chordResult(chordScenario([{ do: 'lookup', from: 15, key: 14 }], { config: { state } }))
  expect(operations).toMatchObject([{ owner: 15, ok: true }])
})
