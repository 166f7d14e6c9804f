import { expect, test } from 'vitest'
import { layOutKademlia } from '../../../../src/labs/overlays/layout/kademliaLayout.ts'
import { buildOverlayViewModel } from '../../../../src/labs/overlays/model/overlayViewModel.ts'
import { narratedOverlayProtocol } from '../../../../src/narration/overlays/protocol.ts'
import { overlayResult, overlayScenario } from '../../../support/overlays.ts'
import { recorded } from '../../../support/scenarios.ts'

// Node 1 is alone in its half of the tree, so its nearest subtree is the whole tree.
const config = { overlay: 'kademlia', bits: 6, k: 2, nodes: [1, 60, 62], keys: { 0: 'V' } }
const join = (node) => ({ do: 'join', node, via: 1 })
const joins = [join(40), join(32)]
const crashAndGet = [
  { do: 'crash', node: 1 },
  { do: 'get', from: 32, key: 0 },
]
const ascending = (ids) => ids.toSorted((a, b) => a - b)

test('a joining node receives the key that it should hold, so the key survives the crash of the nearest node', {
  tags: ['slow'],
}, () => {
  const { node, violated } = overlayResult(config, joins)
  expect(ascending(node(1).buckets[5])).toEqual([32, 40, 60, 62])
  expect(node(32).keys).toEqual({ 0: 'V' })
  expect(violated).toEqual([])
  expect(overlayResult(config, [...joins, ...crashAndGet]).operations).toMatchObject([{ value: 'V', ok: true }])
})

test('without the line seen.relax, the joining node misses the key and two invariants report it', {
  tags: ['slow'],
}, () => {
  const { node, violated } = overlayResult(config, joins, { without: ['seen.relax'] })
  expect(node(32).keys).toEqual({})
  expect(violated).toEqual(['NearestSubtreeKnown', 'KeysReplicated'])
})

test('an outdated replica violates KeysReplicated until the suggested repair updates it', () => {
  const script = [
    { do: 'crash', node: 60 },
    { do: 'put', from: 1, key: 0, value: 'W' },
    { do: 'recover', node: 60 },
  ]
  const { violated, stuck } = overlayResult(config, script)
  expect(violated).toContain('KeysReplicated')
  const repaired = overlayResult(config, [...script, ...stuck[0].remedy])
  expect(repaired.node(60).keys).toEqual({ 0: 'W' })
  expect(repaired.properties.KeysReplicated).toBe('holds')
})

test('a bucket shrinks to k contacts when a nearer node joins', () => {
  const { node, violated } = overlayResult(config, [...joins, join(2)])
  expect(node(1).buckets[5]).toHaveLength(2)
  expect(violated).toEqual([])
})

test('the listing shows the steps at which a bucket of node 1 grows beyond k and shrinks again', () => {
  const { steps } = recorded(narratedOverlayProtocol, overlayScenario(config, [...joins, join(2)]))
  const sendersAt = (line) =>
    steps.filter(({ node, notes }) => node === 1 && notes.some((note) => note.line === line)).map(({ from }) => from)
  expect(sendersAt('seen.relax')).toEqual([40, 32])
  expect(sendersAt('seen.trim')).toEqual([2])
})

test('computed tables contain the whole nearest subtree', () => {
  const { node } = overlayResult({ ...config, nodes: [1, 32, 40, 60, 62], tables: 'computed' })
  expect(node(1).buckets[5]).toEqual([32, 40, 60, 62])
})

test('the figure counts every contact of a bucket that has grown beyond k', () => {
  const recording = recorded(narratedOverlayProtocol, overlayScenario(config, joins))
  const box = { x: 0, y: 0, width: 900, height: 500 }
  const { bands, marks } = layOutKademlia(buildOverlayViewModel(recording.frame(recording.length), 1), box)
  expect(bands).toMatchObject([{ bucket: 5, known: 4, live: 4 }])
  expect([...marks.values()].filter(({ isUnknown }) => isUnknown)).toEqual([])
})
