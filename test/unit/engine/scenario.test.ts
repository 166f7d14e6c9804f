import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import {
  createExpectedGotError,
  formatErrorLines,
  formatErrorSentences,
  formatValueForError,
} from '../../../src/engine/scenario/createExpectedGotError.ts'
import { MAX_SCENARIO_CHARACTERS, serializeScenario, validateScenario } from '../../../src/engine/scenario/parse.ts'
import { toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../../src/narration/chord/protocol.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../src/narration/registry.ts'
import { parseScenario } from '../../support/parseScenario.ts'
import {
  chordDocument,
  type Document,
  publicScenario,
  publicScenarioNames,
  publicText,
  read,
  validationErrors,
} from '../../support/scenarios.ts'
import { rejectedPaths } from './rejectedPaths.ts'

/** Returns a document with three valid actions followed by `action`, which is therefore `actions[3]`. */
const withAction = (action: unknown) =>
  chordDocument([{ do: 'heal' }, { do: 'heal' }, { do: 'heal' }, action as Document])
const withConfig = (config: Document) => chordDocument([], { config })

describe('valid scenarios are parsed', () => {
  test.each(publicScenarioNames)('public/scenarios/%s.json', { tags: ['slow'] }, (name) => {
    expect(validationErrors(publicText(name))).toEqual([])
    expect(publicScenario(name)).toMatchObject({ schema: 'clusterscope/1', lab: name.split('-')[0] })
  })

  test('omitted fields get their defaults', () => {
    expect(
      read({
        schema: 'clusterscope/1',
        lab: 'chord',
        title: 'x',
        config: { bits: 6, nodes: [] },
        actions: [],
      }),
    ).toEqual({
      schema: 'clusterscope/1',
      lab: 'chord',
      title: 'x',
      summary: '',
      seed: 1,
      network: { latency_ms: 10, loss: 0, duplication: 0 },
      config: {
        bits: 6,
        nodes: [],
        keys: {},
        successors: 1,
        replicas: 1,
        virtualNodes: 1,
        variant: 'lecture',
        routing: 'successor',
        mode: 'recursive',
        maintenance: 'manual',
      },
      actions: [],
      expect: [],
    })
  })

  test('every action of the format is accepted', () => {
    const actions = [
      { do: 'join', node: 50, via: 15, mark: 'join' },
      { do: 'create', node: 1 },
      { do: 'stabilize', node: 'all' },
      { do: 'stabilize', node: 50, at_ms: 500 },
      { do: 'reconcile', node: 8 },
      { do: 'update', node: 'all' },
      { do: 'fixFingers', node: 8 },
      { do: 'checkPredecessor', node: 'all' },
      { do: 'leave', node: 4 },
      { do: 'maintain', rounds: 3 },
      { do: 'failPart', percent: 10, seed: 2 },
      { do: 'lookup', from: 8, key: 0 },
      { do: 'get', from: 8, key: 63 },
      { do: 'put', from: 8, key: 63, value: '' },
      { do: 'crash', node: 15 },
      { do: 'recover', node: 15 },
      { do: 'crash', node: 15 },
      { do: 'fire', node: 15, timer: { kind: 'timeout', request: 3 }, at_ms: 600, at_step: 2 },
      { do: 'partition', groups: [[8, 20], [32], []] },
      { do: 'heal' },
      { do: 'steady' },
      { do: 'advance', seconds: 1.5 },
      { do: 'deliver', message: 1, at_step: 2 },
      { do: 'drop', message: 1, at_step: 0 },
      { do: 'duplicate', message: 1, at_step: 3 },
      { do: 'delay', message: 1, ms: 2.5, at_step: 3 },
    ]
    expect(read(chordDocument(actions)).actions).toEqual(actions)
    const known = new Set(actions.map((action) => action.do))
    const named = validationErrors(withAction({ do: 'nothing' }))[0] ?? ''
    expect(
      [...named.matchAll(/"(\w+)"/g)].map(([, verb]) => verb).filter((verb) => !known.has(verb as string)),
    ).toEqual(['nothing'])
  })

  test.each([
    12,
    0,
    { kind: 'uniform', min: 5, max: 20 },
    { kind: 'uniform', min: 5, max: 5 },
    { kind: 'exponential', mean: 10 },
    { kind: 'pareto', xm: 0.2, alpha: 10 },
    {
      kind: 'mixture',
      parts: [
        { weight: 0.9, kind: 'pareto', xm: 0.2, alpha: 10 },
        { weight: 0.1, kind: 'exponential', mean: 5 },
      ],
    },
  ])('latency_ms %j', (latency_ms) => {
    expect(read(chordDocument([], { network: { latency_ms } })).network.latency_ms).toEqual(latency_ms)
  })

  test('"lesson" is dropped, so a file cannot supply its own lesson', () => {
    const lesson = { subject: '<img src=x>', next: { title: 'Next', path: 'javascript:alert(1)' } }
    expect(read({ ...chordDocument([]), lesson })).toStrictEqual(read(chordDocument([])))
  })

  test('"$schema" is kept', () => {
    const document = { $schema: '../scenario.schema.json', ...chordDocument([]) }
    expect(read(document)).toHaveProperty('$schema', '../scenario.schema.json')
  })
})

describe('all validation errors are reported at once, with their paths', () => {
  test('six mistakes give six errors', () => {
    expect(
      rejectedPaths({
        ...chordDocument([{ do: 'join', node: 4, via: 15 }, { do: 'lookup', form: 4, from: 8, key: 1 }, {}]),
        until_ms: -1,
        network: { loss: 2 },
        speed: 'fast',
      }).sort(),
    ).toEqual(['actions[0].node', 'actions[1].form', 'actions[2].do', 'network.loss', 'speed', 'until_ms'])
  })

  test('an identifier that is out of range', () => {
    expect(rejectedPaths(withAction({ do: 'join', node: 99, via: 15 }))).toEqual(['actions[3].node'])
  })

  const cases: readonly [what: string, document: unknown, paths: readonly string[]][] = [
    ['an unknown field', { ...chordDocument([]), sed: 1 }, ['sed']],
    [
      'several unknown fields in one object',
      withAction({ do: 'heal', x: 1, y: 2, z: 3 }),
      ['x', 'y', 'z'].map((name) => `actions[3].${name}`),
    ],
    ['a wrong type', { ...chordDocument([]), title: 5 }, ['title']],
    ['a list for an object', { ...chordDocument([]), network: [] }, ['network']],
    ['an object for a list', { ...chordDocument([]), actions: {} }, ['actions']],
    ['missing fields', { schema: 'clusterscope/1', lab: 'chord' }, ['title', 'config', 'actions']],
    ['a missing field of an action', withAction({ do: 'join', node: 50 }), ['actions[3].via']],
    ['an action that is no object', withAction(null), ['actions[3]']],
    ['a field that is null', { ...chordDocument([]), until_ms: null }, ['until_ms']],
    ['an identifier that is no integer', withAction({ do: 'create', node: 1.5 }), ['actions[3].node']],
    ['a negative identifier', withAction({ do: 'join', node: -1, via: 8 }), ['actions[3].node']],
    ['a text for a number', withAction({ do: 'create', node: '50' }), ['actions[3].node']],
    ['neither a node nor "all"', withAction({ do: 'stabilize', node: true }), ['actions[3].node']],
    ['too many bits', withConfig({ bits: 33 }), ['config.bits']],
    ['a key that does not fit', withAction({ do: 'get', from: 8, key: 64 }), ['actions[3].key']],
    [
      'nodes that do not fit, or come twice',
      withConfig({ nodes: [4, 99, 4, 8] }),
      ['config.nodes[1]', 'config.nodes[2]'],
    ],
    ['nodes that are no identifiers', withConfig({ nodes: [4, '8', -1] }), ['config.nodes[2]', 'config.nodes[1]']],
    ['more nodes than identifiers', withConfig({ nodes: { count: 65 } }), ['config.nodes.count']],
    ['nodes of no known shape', withConfig({ nodes: 'many' }), ['config.nodes']],
    ['an unknown placement', withConfig({ nodes: { count: 3, placement: 'odd' } }), ['config.nodes.placement']],
    ['keys that do not fit', withConfig({ keys: { 14: 'V14', 64: 'V64' } }), ['config.keys.64']],
    ['keys that are neither integers nor names', withConfig({ keys: { '014': 'V14' } }), ['config.keys.014']],
    ['a value that is no text', withConfig({ keys: { 14: 5 } }), ['config.keys.14']],
    ['keys in a list', withConfig({ keys: ['V0'] }), ['config.keys']],
    ['more keys than identifiers', withConfig({ keys: { count: 65 } }), ['config.keys.count']],
    ['a variant that is not there yet', withConfig({ variant: 'sigcomm' }), ['config.variant']],
    [
      'a delay of no known kind',
      { ...chordDocument([]), network: { latency_ms: { kind: 'normal', mean: 3 } } },
      ['network.latency_ms.kind'],
    ],
    [
      'one wrong parameter of a delay gives one line',
      { ...chordDocument([]), network: { latency_ms: { kind: 'uniform', min: 'a', max: 3 } } },
      ['network.latency_ms.min'],
    ],
    [
      'a range the wrong way round',
      { ...chordDocument([]), network: { latency_ms: { kind: 'uniform', min: 9, max: 3 } } },
      ['network.latency_ms'],
    ],
    [
      'a mixture of nothing',
      { ...chordDocument([]), network: { latency_ms: { kind: 'mixture', parts: [] } } },
      ['network.latency_ms.parts'],
    ],
    ['a negative delay', { ...chordDocument([]), network: { latency_ms: -1 } }, ['network.latency_ms']],
    [
      'an unknown property, and a wrong outcome',
      {
        ...chordDocument([]),
        expect: [
          { property: 'toString', outcome: 'holds' },
          { property: 'Ideal', outcome: 'maybe' },
        ],
      },
      ['expect[1].outcome', 'expect[0].property'],
    ],
    [
      'a time before that of an action before',
      chordDocument([{ do: 'heal', at_ms: 5 }, { do: 'heal' }, { do: 'heal', at_ms: 3 }]),
      ['actions[2].at_ms'],
    ],
    ['a long mark', withAction({ do: 'heal', mark: 'x'.repeat(61) }), ['actions[3].mark']],
    ['a newer version', { ...chordDocument([]), schema: 'clusterscope/2', new: 1 }, ['schema']],
    ['a version that never was', { ...chordDocument([]), schema: 'clusterscope/0' }, ['schema']],
    ['no lab', { schema: 'clusterscope/1' }, ['lab']],
    ['an unknown lab', { ...chordDocument([]), lab: 'weather' }, ['lab']],
  ]

  test.each(cases)('%s', (_, document, paths) => {
    expect(rejectedPaths(document)).toEqual(paths)
  })

  test('a rejected document yields no scenario', () => {
    expect(parseScenario(JSON.stringify(withConfig({ bits: 99 })), scenarioFormats)).not.toHaveProperty('scenario')
  })

  test('parsing does not modify the document', () => {
    const document = chordDocument([{ do: 'heal' }])
    const before = JSON.stringify(document)
    read(document)
    validationErrors(document)
    expect(JSON.stringify(document)).toBe(before)
  })
})

describe('ring membership is tracked from action to action', () => {
  const errorPathsOf = (...actions: Document[]) => rejectedPaths(chordDocument(actions))

  test('a member cannot join or be created again', () => {
    expect(errorPathsOf({ do: 'join', node: 4, via: 15 }, { do: 'create', node: 8 })).toEqual([
      'actions[0].node',
      'actions[1].node',
    ])
  })

  test('a join can be retried, because its message may be lost', () => {
    expect(errorPathsOf({ do: 'join', node: 50, via: 15 }, { do: 'join', node: 50, via: 4 })).toEqual([])
  })

  test('an action can refer only to nodes that are in the ring at that time', () => {
    expect(
      errorPathsOf(
        { do: 'join', node: 50, via: 51 },
        { do: 'stabilize', node: 52 },
        { do: 'lookup', from: 53, key: 1 },
        { do: 'crash', node: 54 },
        { do: 'leave', node: 55 },
      ),
    ).toEqual(['actions[0].via', 'actions[1].node', 'actions[2].from', 'actions[3].node', 'actions[4].node'])
    expect(errorPathsOf({ do: 'join', node: 50, via: 15 }, { do: 'lookup', from: 50, key: 1 })).toEqual([])
  })

  test('a failed node can only recover or join again', () => {
    const fail = { do: 'crash', node: 15 }
    expect(errorPathsOf(fail, { do: 'lookup', from: 15, key: 1 })).toHaveLength(1)
    expect(errorPathsOf(fail, { do: 'recover', node: 15 }, { do: 'lookup', from: 15, key: 1 })).toEqual([])
    expect(errorPathsOf(fail, { do: 'join', node: 15, via: 4 })).toEqual([])
  })

  test('only a crashed node can recover', () => {
    expect(errorPathsOf({ do: 'recover', node: 15 }, { do: 'recover', node: 50 })).toEqual([
      'actions[0].node',
      'actions[1].node',
    ])
  })

  test('a node that has left can join again but cannot recover', () => {
    expect(errorPathsOf({ do: 'leave', node: 15 }, { do: 'join', node: 15, via: 4 })).toEqual([])
    expect(errorPathsOf({ do: 'leave', node: 15 }, { do: 'recover', node: 15 })).toEqual(['actions[1].node'])
    expect(errorPathsOf({ do: 'leave', node: 'all' }, { do: 'lookup', from: 4, key: 1 })).toHaveLength(1)
  })

  test('a partition group must contain valid identifiers without duplicates', () => {
    expect(errorPathsOf({ do: 'partition', groups: [[4, 99], [8], [4, 4]] })).toEqual([
      'actions[0].groups[0][1]',
      'actions[0].groups[2][1]',
    ])
  })

  test('nodes that interventions or invalid actions add or remove cause no further errors', () => {
    expect(
      errorPathsOf(
        { do: 'join', node: 50, via: 15, at_step: 3 },
        { do: 'crash', node: 4, at_step: 9 },
        { do: 'stabilize', node: 50 },
        { do: 'join', node: 4, via: 8 },
        { do: 'crash', node: 60, at_step: 2 },
      ),
    ).toEqual([])
    expect(errorPathsOf({ do: 'join', node: 50, via: 99 }, { do: 'stabilize', node: 50 })).toEqual(['actions[0].via'])
  })

  test('the members of a ring generated from the seed are also tracked', () => {
    const drawn = (seed: number, from: number) =>
      chordDocument([{ do: 'lookup', from, key: 1 }], { seed, config: { nodes: { count: 8 } } })
    const everyId = Array.from({ length: 64 }, (_, id) => id)
    for (const seed of [1, 2]) {
      const members = everyId.filter((id) => validationErrors(drawn(seed, id)).length === 0)
      const ring = new ScenarioRun(
        narratedChordProtocol,
        read(chordDocument([], { seed, config: { nodes: { count: 8 } } })),
      )
      expect(members).toEqual(ring.kernel.addresses)
    }
  })
})

describe('invalid JSON', () => {
  const cases: readonly [what: string, text: string, lineAndColumn: number[]][] = [
    ['nothing', '', []],
    ['spaces', ' \n\t', []],
    ['a field without quotes', '{\n  "a": 1,\n  b: 2\n}', [3, 3]],
    ['single quotes', "{'a': 1}", [1, 2]],
    ['an unknown literal', '{"a": tru }', [1, 7]],
    ['an extra comma', '{\n "a": [1,\n  2,\n ]\n}', [4, 2]],
    ['a trailing comma in an object', '{"a": 1,}', [1, 9]],
    ['a missing comma', '[1 2]', [1, 4]],
    ['a missing colon', '{"a" 1}', [1, 6]],
    ['an unexpected end of input', '{"a": [1', [1, 9]],
    ['an unterminated string', '{"a": "b}', [1, 7]],
    ['a line break in a string', '{"a": "x\ny"}', [1, 7]],
    ['an unknown escape', '["\\x41"]', [1, 2]],
    ['a tab in a string', '["a\tb"]', [1, 2]],
    ['an incomplete number', '[1.]', [1, 2]],
    ['text after the end', '{"a": 1} {', [1, 10]],
    ['a number with a leading zero', '[01]', [1, 3]],
    ['a comment', '{} // a ring', [1, 4]],
    ['mismatched brackets', '[1}', [1, 3]],
    ['unterminated deep nesting', '['.repeat(100_000), [1, 101]],
  ]

  test.each(cases)('%s', (_, text, lineAndColumn) => {
    expect(() => JSON.parse(text)).toThrow(SyntaxError)
    expect(rejectedPaths(text)).toEqual([''])
    expect((validationErrors(text)[0].match(/\d+/g) ?? []).slice(0, 2).map(Number)).toEqual(lineAndColumn)
  })

  test('valid JSON that is not a scenario', () => {
    for (const text of ['null', '[1]', '"text"', '5', 'true']) {
      expect(rejectedPaths(text)).toEqual([''])
    }
  })
})

describe('hostile documents', () => {
  test('a huge text is rejected before it is parsed', () => {
    expect(rejectedPaths(' '.repeat(MAX_SCENARIO_CHARACTERS + 1))).toEqual([''])
  })

  test('deep nesting does not overflow the stack, at any position', { tags: ['slow'] }, () => {
    const deep = `${'['.repeat(100_000)}${']'.repeat(100_000)}`
    const deepObjects = `${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`
    const around = (value: string) => JSON.stringify(chordDocument([{ do: 'HERE' }])).replace('"HERE"', value)
    for (const document of [deep, deepObjects, around(deep), around(deepObjects)]) {
      expect(rejectedPaths(document)).toEqual([''])
    }
  })

  test.each(['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'prototype'])('%s is not a valid lab', (lab) => {
    expect(rejectedPaths({ ...chordDocument([]), lab })).toEqual(['lab'])
  })

  test.each(['__proto__', 'constructor', 'toString', 'valueOf', 'hasOwnProperty', 'prototype'])(
    '%s is rejected as a field of the document or of an action, but accepted as a key name',
    (name) => {
      const asField = JSON.stringify({ ...chordDocument([]), HERE: { polluted: 1 } }).replace('HERE', name)
      expect(rejectedPaths(asField)).toEqual([`${name}`])
      const inAction = JSON.stringify(withAction({ do: 'heal', HERE: 1 })).replace('HERE', name)
      expect(rejectedPaths(inAction)).toEqual([`actions[3].${name}`])
      const asKey = JSON.stringify(withConfig({ keys: { HERE: 'V' } })).replace('HERE', name)
      expect(read(JSON.parse(asKey)).config.names).toEqual({ keys: [name] })
      expect({}).not.toHaveProperty('polluted')
    },
  )

  test.each(['__proto__', 'constructor', 'toString'])('%s is not a valid action', (verb) => {
    expect(rejectedPaths(withAction({ do: verb }))).toEqual(['actions[3].do'])
  })

  test('thousands of errors are all reported', { tags: ['slow'] }, () => {
    const nodes = Array.from({ length: 4_000 }, () => 99)
    expect(validationErrors(withConfig({ nodes })).length).toBeGreaterThanOrEqual(4_000)
    const actions = Array.from({ length: 10_000 }, () => ({ do: 'create', node: 99 }))
    expect(validationErrors(chordDocument(actions))).toHaveLength(10_000)
  })

  test('a total duration too long for exact virtual time is rejected', () => {
    const actions = Array.from({ length: 101 }, () => ({ do: 'advance', seconds: 1e6 }))
    expect(rejectedPaths(chordDocument(actions))).toEqual(['actions'])
  })

  test('a ring whose pointers would exhaust memory, and excessive maintenance, are rejected', () => {
    const config = { bits: 32, nodes: { count: 1_000_000 }, successors: 20 }
    expect(rejectedPaths(withConfig(config))).toContain('config.successors')
    expect(
      rejectedPaths({
        ...chordDocument([{ do: 'maintain', rounds: 10_000 }]),
        config: { ...config, nodes: { count: 5_000 } },
      }),
    ).toEqual(['actions[0].rounds'])
  })

  test('too many actions are rejected', { tags: ['slow'] }, () => {
    const actions = Array.from({ length: 10_001 }, () => ({ do: 'heal' }))
    expect(rejectedPaths(chordDocument(actions))).toEqual(['actions'])
  })

  test('a value is shown in at most 60 characters', () => {
    expect(formatValueForError(undefined)).toMatchInlineSnapshot(`"nothing"`)
    expect(formatValueForError('x'.repeat(100))).toHaveLength(58)
    expect([formatValueForError(null), formatValueForError('a'), formatValueForError([1, { a: 2 }])]).toEqual([
      'null',
      '"a"',
      '[1,{"a":2}]',
    ])
  })
})

describe('serialization and error formatting', () => {
  test.each(publicScenarioNames)('%s: parse → serialize → parse is the identity', { tags: ['slow'] }, (name) => {
    const scenario = publicScenario(name)
    const again = parseScenario(serializeScenario(scenario), scenarioFormats)
    expect(again).toEqual({ ok: true, scenario: toScenarioDocument(scenario) })
  })

  test('a serialized scenario ends with a line break, and a parsed scenario passes validation unchanged', () => {
    const scenario = publicScenario('chord-join-50')
    expect(serializeScenario(scenario).endsWith('}\n')).toBe(true)
    expect(validateScenario(scenario, scenarioFormats)).toEqual({ ok: true, scenario })
  })

  test('a validation error is formatted as a line that starts with its path, if it has one', () => {
    expect(
      formatErrorLines([
        { path: 'a.b', text: 'is wrong' },
        { path: '', text: 'all is wrong' },
      ]),
    ).toEqual(['a.b: is wrong', 'all is wrong'])
  })

  test('the properties allowed in expect are the properties of the protocol', () => {
    for (const [lab, { properties }] of Object.entries(scenarioFormats)) {
      // If the suite depends on the scenario, neither has a fixed list.
      expect(properties).toEqual(getLoadedProtocol(lab).suite.properties?.map(({ name }) => name))
    }
  })
})

test('a form shows errors as sentences without paths', () => {
  const sentences = formatErrorSentences([
    createExpectedGotError('actions[3].node', 'an identifier 0..63', 99),
    createExpectedGotError('actions[3].framework.name', 'at most 24 characters', '…'),
    createExpectedGotError('actions[3].key', 'text', undefined),
    { path: '', text: '15 is in the ring already. Choose another identifier.' },
  ])
  expect(sentences.join()).not.toContain('actions[3]')
  expect(sentences).toMatchInlineSnapshot(`
    [
      "Node is invalid: expected an identifier 0..63, but got 99.",
      "Name is invalid: expected at most 24 characters, but got "…".",
      "Key is required. Enter text.",
      "15 is in the ring already. Choose another identifier.",
    ]
  `)
})
