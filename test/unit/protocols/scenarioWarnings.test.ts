import { spawnSync } from 'node:child_process'
import { describe, expect, inject, test } from 'vitest'
import { duplicateFieldWarnings } from '../../../src/engine/scenario/duplicateFields.ts'
import { run, warnings } from '../../../src/index.ts'
import { chordDocument, publicScenarioNames, publicText } from '../../support/scenarios.ts'

const warningCodes = async (scenario) => (await warnings(scenario)).map(({ code, path }) => [code, path])
const warningTexts = async (scenario) => (await warnings(scenario)).map(({ text }) => text)

test('no built-in scenario has a warning', { tags: ['slow'] }, async () => {
  const all = await Promise.all(publicScenarioNames.map(async (name) => [name, await warnings(publicText(name))]))
  expect(all.filter(([, list]) => list.length > 0)).toEqual([])
})

test('an invalid scenario is rejected with its errors', async () => {
  await expect(warnings(chordDocument([], { seed: -1 }))).rejects.toMatchObject({
    faults: [{ path: 'seed' }],
  })
})

describe('a duplicated field', () => {
  const twice = `{"schema": "clusterscope/1", "lab": "quorum", "title": "t",
    "config": {"nodes": ["N1", "N2", "N3"], "n": 3, "w": 1, "w": 2, "r": 2},
    "actions": [{"do": "put", "client": "writer", "key": "colour", "value": "deep red"}]}`

  test('is named in a warning', async () => {
    expect(await warningCodes(twice)).toEqual([['duplicateField', 'config.w']])
  })

  test('is found by the library after a byte order mark', async () => {
    expect(await warningCodes(`\uFEFF${twice}`)).toEqual([['duplicateField', 'config.w']])
  })

  test('is reported on standard error, and the run uses its last value', { tags: ['slow'] }, async () => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), 'run', '-'], {
      input: twice,
      encoding: 'utf8',
    })
    expect([status, JSON.parse(stdout).hash]).toEqual([0, (await run(twice.replace('"w": 1,', ''))).hash])
    expect(stderr).toContain('config.w')
    expect(stderr).toMatchInlineSnapshot(`
      "Warning: config.w: this field appears more than once. Only its last value is used.
      "
    `)
  })

  test.each([
    ['{"a": [{}, [], {"b": 1, "b": 2, "b": 3}], "a": 0}', ['a[2].b', 'a']],
    [String.raw`{"a": 1, "\u0061": 2}`, ['a']],
    [String.raw`{"a": "\\", "a": 2}`, ['a']],
    [String.raw`{"a": "\", \"a\": {", "b": "a", "c": ["a", "a"]}`, []],
    ['{"a": {"a": 1}, "b": {"a": 1}, "c": [{}, "c"]}', []],
  ])('is located correctly in %s', (json, paths) => {
    expect(duplicateFieldWarnings(json).map(({ path }) => path)).toEqual(paths)
  })
})

describe('the initial state of Raft', () => {
  const raft = (config) => ({
    ...chordDocument([]),
    lab: 'raft',
    config: { servers: ['Oak', 'Elm', 'Ash'], ...config },
  })
  const neverElected = { leader: 'Oak', term: 7, logs: { Oak: [2], Elm: [2, 4, 4], Ash: [2, 4, 4] } }
  const divergent = { logs: { Oak: [1, 3], Elm: [2, 3] } }

  test.each([
    ['a majority with a later last term', neverElected, 'config.leader'],
    ['a majority with longer logs', { leader: 'Oak', logs: { Oak: [1], Elm: [1, 1], Ash: [1, 1] } }, 'config.leader'],
    [
      'entries appended after the election',
      { ...neverElected, logs: { ...neverElected.logs, Oak: [2, 7] } },
      'config.leader',
    ],
    ['a vote from a non-member', { leader: 'Oak', members: ['Oak', 'Elm'], logs: { Elm: [1] } }, 'config.leader'],
    ['different entries before a shared entry', divergent, 'config.logs.Elm'],
    ['a term that starts at two indexes', { logs: { Oak: [1, 1, 3], Ash: [1, 3] } }, 'config.logs.Ash'],
  ])('is impossible with %s', async (_, config, path) => {
    expect(await warningCodes(raft(config))).toEqual([['impossibleStart', path]])
  })

  test.each([
    ['one more up-to-date follower', { ...neverElected, logs: { Oak: [2], Elm: [2, 4], Ash: [2] } }],
    ['longer logs of an older term', { leader: 'Oak', logs: { Oak: [1, 3], Elm: [1, 2, 2], Ash: [1, 2, 2] } }],
    ['entries of the current term', { leader: 'Oak', term: 2, logs: { Oak: [1, 2], Elm: [1, 2], Ash: [1, 2] } }],
    ['no leader', { logs: neverElected.logs }],
  ])('is possible with %s', async (_, config) => {
    expect(await warningCodes(raft(config))).toEqual([])
  })

  test('warnings give the reason', async () => {
    expect([
      ...(await warningTexts(raft(neverElected))),
      ...(await warningTexts(raft(divergent))),
    ]).toMatchInlineSnapshot(`
      [
        "Oak cannot have won the election for term 7. Its log is less up-to-date than the log of Elm and of Ash, so it gets at most 1 of 3 votes.",
        "the logs of Oak and Elm differ before their first entry of term 3. Raft cannot reach this state, because all entries of a term come from one leader.",
      ]
    `)
  })
})

describe('a name that looks like an identifier', () => {
  const slides = chordDocument(
    [
      { do: 'lookup', from: 4, key: 'K37' },
      { do: 'join', node: 'N50', via: 15 },
      { do: 'get', from: 4, key: 'K37' },
    ],
    { config: { nodes: [4, 8, 15, 58] } },
  )
  const lookup = (key, config = {}, lab = 'chord') =>
    chordDocument([{ do: 'lookup', from: 4, key }], { lab, config: { bits: 16, ...config } })

  test('is still hashed, with one warning at its first use', async () => {
    expect((await run(slides)).operations[0].key).toBe(19)
    expect(await warningCodes(slides)).toEqual([
      ['nameLikeIdentifier', 'actions[0].key'],
      ['nameLikeIdentifier', 'actions[1].node'],
    ])
  })

  test.each(['K37', 'n 50', '#12', 'key 14', '3b7e', '0B10', '3, 9, 14', '[N3 N9]', '0x', '0b102', ' 0x10', 'K99999'])(
    '%j gets a warning',
    async (key) => {
      expect(await warningCodes(lookup(key))).toEqual([['nameLikeIdentifier', 'actions[0].key']])
    },
  )

  test.each(['ada', 'cafe', '10.0.0.2', 'server1', 'route 66', '0x10', '0b10'])('%j gets no warning', async (key) => {
    expect(await warningCodes(lookup(key))).toEqual([])
  })

  test('a name of only letters gets a warning if identifiers are displayed in hexadecimal', async () => {
    expect(await warningCodes(lookup('CAFE', { overlay: 'tapestry', digitBits: 4 }, 'overlays'))).toHaveLength(1)
  })

  test('is found in the configuration, but generated machine names are not reported', async () => {
    expect(await warningCodes(lookup(1, { nodes: [4, '3, 9, 14'], keys: { K7: 'V' } }))).toEqual([
      ['nameLikeIdentifier', 'config.nodes'],
      ['nameLikeIdentifier', 'config.keys'],
    ])
    const config = { nodes: { count: 4, placement: 'hash' } }
    expect(await warningCodes(chordDocument([{ do: 'crash', node: 'node 2' }], { config }))).toEqual([])
  })

  test('the warning says what to write instead', async () => {
    const all = await Promise.all(['K37', '3b7e', '3, 9, 14', 'K99999'].map((key) => warningTexts(lookup(key))))
    expect(all.flat()).toMatchInlineSnapshot(`
      [
        ""K37" is a name, not the number 37, and is hashed to identifier 19582. If you mean the number, write 37.",
        ""3b7e" is a name, not the number 15230, and is hashed to identifier 34306. If you mean the number, write "0x3b7e".",
        ""3, 9, 14" is one name, not a list, and is hashed to identifier 47546. Write each identifier as a separate number.",
        ""K99999" is a name, not a number, and is hashed to identifier 22670. Identifiers are the numbers 0 to 65535.",
      ]
    `)
  })
})

test('a network delay in a threads scenario changes nothing, and a warning says so', async () => {
  const plain = JSON.parse(publicText('threads-master'))
  const delayed = { ...plain, network: { latency_ms: 500 } }
  expect(await warningCodes(plain)).toEqual([])
  expect(await warningCodes(delayed)).toEqual([['ignoredField', 'network.latency_ms']])
  expect(await run(delayed)).toEqual(await run(plain))
})
