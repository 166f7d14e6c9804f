import { expect, test } from 'vitest'
import { chordMessageComparisonKey } from '../../../../src/labs/chord/pages/variants/messageSignature.ts'
import * as chord from '../../../../src/protocols/chord/messages.ts'
import * as overlays from '../../../../src/protocols/overlays/messages.ts'

const query = { do: 'finger', key: 16, origin: 80, operation: 0, path: [80] }

test('a short label leaves out the arguments of a message', () => {
  const labels = [
    ...[
      { kind: 'join', node: 16 },
      { kind: 'notify', node: 16 },
      { kind: 'leaving', node: 16 },
      { kind: 'query', query },
    ].map((message) => [chord.formatChordMessageLabel(message), chord.formatShortChordMessageLabel(message)]),
    ...[
      { kind: 'route', query: { errand: { do: 'get', key: 16 } } },
      { kind: 'answer', answer: { owner: 16, value: null } },
      { kind: 'answer', answer: { owner: 4, value: '16' } },
      { kind: 'multicast', newcomer: 16 },
      { kind: 'find_node', key: 16 },
      { kind: 'nodes', nodes: [16] },
      { kind: 'value', value: '16' },
    ].map((message) => [overlays.formatOverlayMessage(message), overlays.formatShortOverlayMessage(message)]),
  ]
  for (const [full, short] of labels) {
    expect(full).toContain('16')
    expect(short).not.toContain('16')
  }
  expect(labels.map((pair) => pair.join(' | '))).toMatchInlineSnapshot(`
    [
      "join(16) | join",
      "notify(16) | notify",
      "leave(16) | leave",
      "find_successor(16) | find_successor",
      "get(16) | get",
      "owner = 16 | owner",
      "value = 16 | value",
      "multicast(16) | multicast",
      "FIND_NODE(16) | FIND_NODE",
      "nodes(16) | nodes",
      "value = 16 | value",
    ]
  `)
})

test('the signature of a message has its arguments, but neither its request number nor its path', () => {
  const signature = chordMessageComparisonKey({ kind: 'query', query })
  expect(chordMessageComparisonKey({ kind: 'query', query: { ...query, path: [80, 96] }, request: 7 })).toBe(signature)
  expect(chordMessageComparisonKey({ kind: 'query', query: { ...query, key: 17 } })).not.toBe(signature)
  expect(chordMessageComparisonKey({ kind: 'ask', query })).not.toBe(signature)
})
