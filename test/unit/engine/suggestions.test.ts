import { describe, expect, test } from 'vitest'
import { parseOperationHistory } from '../../../src/engine/linearizability/readHistory.ts'
import { propertySuiteOf } from '../../../src/engine/run/protocol.ts'
import { formatErrorLines, formatErrorSentences } from '../../../src/engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../../src/engine/scenario/parse.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../src/narration/registry.ts'
import { chordDocument, publicText } from '../../support/scenarios.ts'

function errorsOf(document) {
  const result = validateScenario(document, scenarioFormats)
  return result.ok ? [] : result.errors
}
const suggestionsOf = (document) => errorsOf(document).map(({ suggestions }) => suggestions)
const firstScenario = (lab) => JSON.parse(publicText(LABS.find(({ id }) => id === lab).firstScenario))
const quorum = (config, actions = []) => ({
  ...chordDocument(actions),
  lab: 'quorum',
  config: { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2, ...config },
})

test('a misspelled field and enum value each get a suggestion', () => {
  const errors = errorsOf(quorum({ timeout: 5, read: 'writeback' }))
  expect(Object.fromEntries(errors.map(({ path, suggestions }) => [path, suggestions]))).toEqual({
    'config.timeout': ['timeout_ms'],
    'config.read': ['writeBack'],
  })
  expect([formatErrorLines(errors), formatErrorSentences(errors)]).toMatchInlineSnapshot(`
    [
      [
        "config.read: expected one of "none", "asyncRepair", "blockingRepair", "writeBack", got "writeback". Did you mean writeBack?",
        "config.timeout: unknown field. Did you mean timeout_ms?",
      ],
      [
        "Read is invalid: expected one of "none", "asyncRepair", "blockingRepair", "writeBack", but got "writeback". Did you mean writeBack?",
        "Timeout unknown field. Did you mean timeout_ms?",
      ],
    ]
  `)
})

describe.each(Object.keys(scenarioFormats))('in %s', (lab) => {
  test('every unknown field gets a suggestion', () => {
    expect(suggestionsOf({ ...firstScenario(lab), sead: 1, network: { los: 0, latency: 1 } })).toEqual([
      ['loss'],
      ['latency_ms'],
      ['seed'],
    ])
  })

  test('the lab, an action and a property get a suggestion', () => {
    const [{ name: property }] = propertySuiteOf(getLoadedProtocol(lab), firstScenario(lab)).properties
    expect(suggestionsOf({ ...firstScenario(lab), lab: lab.toUpperCase() })).toEqual([[lab]])
    expect(suggestionsOf({ ...firstScenario(lab), actions: [{ do: 'recovr' }] })).toEqual([['recover']])
    expect(
      suggestionsOf({
        ...firstScenario(lab),
        expect: [{ property: property.toLowerCase(), outcome: 'holds' }],
      }),
    ).toEqual([[property]])
  })
})

test.each([
  ['chord', { bits: 8, nodes: ['alice', 'bob'] }, 'alcie', 'alice'],
  ['overlays', { overlay: 'can', bits: 8, nodes: ['alice', 'bob'] }, 'Bob', 'bob'],
  ['quorum', { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2 }, 'n2', 'N2'],
  ['raft', { servers: ['Oak', 'Elm', 'Ash'] }, 'Elk', 'Elm'],
  ['mesos', undefined, 'mastr', 'master'],
  ['mapreduce', undefined, 'nameNode', 'namenode'],
  ['spark', { program: '' }, 'drivr', 'driver'],
  ['tiers', undefined, 'indx', 'index'],
  ['threads', undefined, 'a', 'A'],
  ['stack', undefined, 'W1', 'w1'],
  ['custom', { source: "export default { nodes: ['Oak', 'Elm'], init: () => ({}) }" }, 'Elk', 'Elm'],
])('a misspelled node in %s gets a suggestion', (lab, config, node, meant) => {
  const document = (action) => ({
    ...chordDocument([action]),
    lab,
    config: config ?? firstScenario(lab).config,
  })
  expect(suggestionsOf(document({ do: 'crash', node }))).toContainEqual([meant])
  if (lab !== 'stack' && lab !== 'threads')
    expect(suggestionsOf(document({ do: 'partition', groups: [[node]] }))).toContainEqual([meant])
})

test('a node label from a slide suggests its identifier', () => {
  expect(suggestionsOf(chordDocument([{ do: 'crash', node: 'N15' }]))).toEqual([['15']])
})

test('a misspelled line of the listing gets a suggestion', () => {
  expect(suggestionsOf({ ...firstScenario('raft'), without: ['append.oldr'] })).toEqual([['append.older']])
})

test('a misspelling in a history gets a suggestion', () => {
  const suggestions = (text) => parseOperationHistory(text).errors.map((error) => error.suggestions)
  expect(suggestions('{"do": "put", "value": 1, "call": 0, "return": 1, "clinet": 1}')).toEqual([['client']])
  expect(suggestions('{:process 0, :type :invoke, :f :wirte, :value 1}')).toEqual([['write']])
})

test.each([
  ['a field that resembles no known field', quorum({ banana: 1 })],
  ['a single letter', quorum({ x: 1 })],
  ['a node name that is equally similar to all others', quorum({}, [{ do: 'crash', node: 'N9' }])],
])('%s gets no suggestion', (_, document) => {
  expect(suggestionsOf(document)).toEqual([undefined])
})

test('only the first 20 of many errors are spell-checked', () => {
  const found = suggestionsOf(chordDocument(Array.from({ length: 100 }, () => ({ do: 'hael' }))))
  expect([found.length, found.filter(Boolean).length]).toEqual([100, 20])
})
