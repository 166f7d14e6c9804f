import { expect, test } from 'vitest'
import { run } from '../../../../src/index.ts'
import { scenarioJsonSchema } from '../../../../src/loading/jsonSchema.ts'
import { parseIdOrHashName, validateIdOrName } from '../../../../src/page-models/overlays/compare/urlState.ts'
import { withIdentifierBits } from '../../../../src/protocols/dht/hashedNames.ts'
import { hashNameToId } from '../../../../src/protocols/dht/nameHashing.ts'
import { accepts } from '../../../support/jsonSchema.ts'
import { chordDocument, read } from '../../../support/scenarios.ts'
import { validationErrorPaths } from '../../../support/validationErrorPaths.ts'

test('Tapestry finds the roots of keys written in hexadecimal', async () => {
  const nodes = ['0x2c91', '0xb407', '0xb4e3', '0xb4e8', '0xb930']
  const keys = ['0f00', '2d11', 'b3ff', 'b4e5', 'b4ea', 'b455', 'b500', 'ba00', 'c4e4', '74e0']
  const lookups = keys.map((key, i) => ({ do: 'lookup', from: nodes[i % nodes.length], key: `0x${key}` }))
  const config = { overlay: 'tapestry', bits: 16, digitBits: 4, nodes }
  const { operations, names } = await run(chordDocument(lookups, { lab: 'overlays', config }))
  expect(operations.map(({ owner }) => owner)).toEqual([
    0x2c91, 0x2c91, 0xb407, 0xb4e8, 0xb4e3, 0xb4e8, 0xb930, 0xb407, 0x2c91, 0xb4e3,
  ])
  expect(names).toBeUndefined()
})

const everyField = (write) =>
  chordDocument(
    [
      { do: 'join', node: write(50), via: write(15) },
      { do: 'put', from: write(4), key: write(43), value: '0x10' },
      { do: 'partition', groups: [[write(4)], [write(15), write(58)]] },
    ],
    {
      config: {
        nodes: [4, 15, 58].map(write),
        keys: { [write(26)]: '0b1', rose: 'red' },
        state: { [write(15)]: { successors: [write(4)], predecessor: write(58) } },
      },
      may: [{ do: 'crash', node: write(58) }],
      allowed: [{ do: 'crash', nodes: [write(58)] }],
    },
  )

test.each([
  ['0x', (id) => `0x${id.toString(16)}`],
  ['0X', (id) => `0X${id.toString(16).toUpperCase()}`],
  ['0b', (id) => `0b${id.toString(2).padStart(6, '0')}`],
])('%s is a number wherever an identifier can appear', (_, write) => {
  const scenario = read(everyField(write))
  expect(scenario).toEqual(read(everyField(Number)))
  expect([scenario.actions[1].value, scenario.config.keys[26]]).toEqual(['0x10', '0b1'])
})

test('the JSON Schema accepts prefixed numbers', { tags: ['slow'] }, async () => {
  // The test validator cannot follow the `$ref` in the schema of `may`.
  const { may: _may, ...document } = everyField((id) => `0x${id.toString(16)}`)
  expect(accepts(await scenarioJsonSchema(), document)).toBe(true)
})

test.each([
  ['out of range', { nodes: ['0x40'] }, 'config.nodes[0]'],
  ['a repeated node', { nodes: [16, '0x10'] }, 'config.nodes[1]'],
  ['a key that is also given in decimal', { keys: { 16: 'a', '0x10': 'b' } }, 'config.keys.0x10'],
  ['a key in two notations', { keys: { '0x2': 'a', '0b10': 'b' } }, 'config.keys.0b10'],
])('a prefixed number is rejected if it is %s', (_, config, path) => {
  expect(validationErrorPaths(chordDocument([], { config }))).toEqual([path])
})

test('an exported file in which "0x2c" was hashed keeps its identifier', () => {
  const hash = hashNameToId('0x2c', 6)
  const stored = read(chordDocument([], { config: { nodes: [hash], names: { nodes: ['0x2c'] } } }))
  expect(hash).not.toBe(0x2c)
  expect([stored.config.nodes, read(withIdentifierBits(stored, 8)).config.nodes]).toEqual([[hash], [hash]])
})

test('the comparison page reads prefixed numbers', () => {
  expect([parseIdOrHashName('0x1f', 8), parseIdOrHashName('0b101', 8), validateIdOrName('0x1f', 16)]).toEqual([
    31,
    5,
    undefined,
  ])
  expect(validateIdOrName('0xffffffffff', 16)).toBeDefined()
})
