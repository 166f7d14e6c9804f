import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { serializeScenario } from '../../../../src/engine/scenario/parse.ts'
import { scenarioJsonSchema } from '../../../../src/loading/jsonSchema.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { widenIdentifiersToBits, withIdentifierBits } from '../../../../src/protocols/dht/hashedNames.ts'
import { accepts } from '../../../support/jsonSchema.ts'
import { chordDocument, read, validationErrors } from '../../../support/scenarios.ts'
import { validationErrorPaths } from '../../../support/validationErrorPaths.ts'

const sha1 = (name, bits = 8) => createHash('sha1').update(name).digest().readUInt32BE(0) >>> (32 - bits)
const run = (document) => simulate(getLoadedProtocol(document.lab), read(document))

describe.each([
  ['chord', {}],
  ['overlays', { overlay: 'pastry' }],
])('names in %s', (lab, labConfig) => {
  const document = (config, actions = []) =>
    chordDocument(actions, { lab, config: { bits: 8, ...labConfig, ...config } })
  const namedDocument = (id = (name) => name, bits = 8) =>
    document({ bits, nodes: [id('ada'), id('10.0.0.2'), 7], keys: { [id('rose')]: 'red' } }, [
      { do: 'get', from: id('ada'), key: id('rose') },
      { do: 'join', node: id('zoë'), via: id('10.0.0.2') },
      { do: 'partition', groups: [[id('ada')], [7]] },
      { do: 'crash', node: id('zoë') },
    ])

  test('a name hashes to the leading bits of its SHA-1, and the run equals the run with those identifiers (Stoica et al. 2003, section IV-B)', () => {
    const { names, ...result } = run(namedDocument())
    expect(result).toEqual(run(namedDocument(sha1)))
    expect(result.operations[0].value).toBe('red')
    expect(names).toEqual(
      ['ada', '10.0.0.2', 'zoë', 'rose'].map((name) => ({
        kind: name === 'rose' ? 'key' : 'node',
        name,
        identifier: sha1(name),
      })),
    )
  })

  test('a saved file keeps its names, and the JSON Schema accepts both the original and the saved form', async () => {
    const saved = JSON.parse(serializeScenario(read(namedDocument())))
    expect(read(saved)).toEqual(read(namedDocument()))
    const schema = await scenarioJsonSchema()
    expect([accepts(schema, namedDocument()), accepts(schema, saved)]).toEqual([true, true])
  })

  test('names are hashed again when the number of bits changes', () => {
    expect(read(withIdentifierBits(read(namedDocument()), 12))).toEqual(read(namedDocument(undefined, 12)))
    expect(read(widenIdentifiersToBits(read(namedDocument()), 12)).config.nodes).toEqual([
      sha1('ada', 12),
      sha1('10.0.0.2', 12),
      7 * 16,
    ])
  })

  test('composed and decomposed accents hash to the same identifier', () => {
    expect(read(namedDocument((name) => name.normalize('NFD')))).toEqual(read(namedDocument()))
  })

  const collidingName = Array.from({ length: 2000 }, (_, i) => `n${i}`).find((name) => sha1(name) === sha1('ada'))
  test.each([
    ['two nodes with the same identifier', { nodes: ['ada', collidingName] }, [], 'config'],
    [
      'a put that collides with another key',
      { nodes: [1], keys: { ada: 'A' } },
      [{ do: 'put', from: 1, key: collidingName, value: 'B' }],
      'actions[0]',
    ],
    ['a name that collides with a number', { nodes: [1], keys: { ada: 'A', [sha1('ada')]: 'B' } }, [], 'config'],
    ['a misspelled node', { nodes: ['ada'] }, [{ do: 'lookup', from: 'aad', key: 1 }], 'actions[0]'],
    ['too many names', { bits: 32, nodes: Array.from({ length: 20_000 }, (_, i) => `n${i}`) }, [], 'config'],
    ['a typo that hashes to a node', { nodes: [sha1('ada')] }, [{ do: 'crash', node: 'ada' }], 'actions[0]'],
    [
      'a put that collides with a number',
      { nodes: [1], keys: { [sha1('ada')]: 'A' } },
      [{ do: 'put', from: 1, key: 'ada', value: 'B' }],
      'actions[0]',
    ],
    [
      'a saved file with a different number of bits',
      { nodes: [sha1('ada', 6)], names: { nodes: ['ada'] } },
      [],
      'config.names',
    ],
  ])('rejects %s', { tags: ['slow'] }, (_, config, actions, path) => {
    expect(validationErrorPaths(document(config, actions))).toEqual([path])
    expect(validationErrors(document(config, actions))).toMatchSnapshot()
  })

  test('keys that are only looked up may share an identifier', () => {
    expect(
      validationErrors(
        document(
          { nodes: [1] },
          ['ada', collidingName].map((key) => ({ do: 'lookup', from: 1, key })),
        ),
      ),
    ).toEqual([])
  })
})
