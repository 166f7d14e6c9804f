import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { layOutCustomProtocolFigure } from '../../../../src/labs/custom/layout/customLayout.ts'
import { layOutCustomStepMarks } from '../../../../src/labs/custom/layout/stepMarks.ts'
import { collectNodeCardContents } from '../../../../src/labs/custom/model/cardSamples.ts'
import { buildNodeCards } from '../../../../src/labs/custom/model/nodeCards.ts'
import { splitAtColoredWords } from '../../../../src/labs/custom/model/valueColors.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { locateKeySteps } from '../../../../src/narration/story/keyStepClaims.ts'
import { EXAMPLE_SOURCES, readExampleSource } from '../../../../src/protocols/custom/examples.ts'
import { loadProtocolModule } from '../../../../src/protocols/custom/runtime/protocolSandbox.ts'
import { customScenario } from '../../../support/customProtocol.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

function draw(scenario) {
  const recording = recorded(getLoadedProtocol('custom'), scenario)
  const module = loadProtocolModule(scenario.config.source)
  const layout = layOutCustomProtocolFigure(
    collectNodeCardContents(recording, recording.length, module),
    1130,
    464,
    true,
  )
  const at = (step) => {
    const cards = buildNodeCards(recording.frame(step), module)
    return { cards, ...layOutCustomStepMarks(recording.frame(step), module, cards, layout, true) }
  }
  const keyStep = (label) =>
    locateKeySteps(recording, scenario.beats, true).find(({ definition }) => definition.label === label).step
  return { recording, at, keyStep }
}

test('Paxos shows why a proposer adopts a value (Paxos Made Simple, section 2.2)', { tags: ['slow'] }, () => {
  const { recording, at, keyStep } = draw(publicScenario('custom-paxos'))
  const { cards, outlines, setLabel, arrivals } = at(keyStep('P2 adopts red'))
  expect(cards[1].fields[1]).toMatchObject({ name: 'Proposal', oldValue: 'blue', value: 'red' })
  expect([outlines.length, setLabel.text]).toEqual([1, 'Majority: 2 of 3 promised ballot 2'])
  expect(arrivals.map(({ label, field }) => [label, field.value])).toEqual([
    ['promise(2)', 'red'],
    ['promise(2)', 'red'],
  ])
  expect(recording.step(keyStep('P2 adopts red')).notes).toContainEqual({ line: 'pseudocode.adopt', value: 'red' })
})

test('the broken Paxos shows the value that it really proposes', { tags: ['slow'] }, () => {
  const { at, keyStep } = draw(publicScenario('custom-paxos-broken'))
  expect(at(keyStep('P2 ignores red')).cards[1].fields[1].value).toBe('blue')
})

test('two-phase commit outlines the blocked participants and their lost queries', { tags: ['slow'] }, () => {
  const { at, keyStep } = draw(publicScenario('custom-two-phase-commit-blocking'))
  const { cards, outlines, arrivals } = at(keyStep('All are blocked'))
  expect(cards.slice(1).map(({ status }) => status[1])).toEqual(['blocked', 'blocked', 'blocked'])
  expect([outlines.length, arrivals.map(({ isLost }) => isLost)]).toEqual([1, [true, true]])
})

const FILES_AND_VARIANTS = [
  ...readdirSync('public/protocols').filter((file) => file.endsWith('.js')),
  ...Object.keys(EXAMPLE_SOURCES).filter((name) => EXAMPLE_SOURCES[name].bug),
]

test.each(FILES_AND_VARIANTS)('%s has a view and pseudocode', { tags: ['slow'] }, (name) => {
  const { view, pseudocode } = loadProtocolModule(readExampleSource(EXAMPLE_SOURCES[name] ?? { file: name }))
  expect([view.error, view.node !== undefined, pseudocode.length > 0]).toEqual([undefined, true, true])
})

test.each(Object.keys(EXAMPLE_SOURCES))('the view of %s works at every step', { tags: ['slow'] }, (name) => {
  const { recording, at } = draw(publicScenario(name))
  expect(recording.steps.flatMap(({ index }) => at(index).viewError ?? [])).toEqual([])
})

describe('an error in a view leaves the run and the raw fields', () => {
  test.each([
    ['view: { node: (s) => s.a.b }', /view.node, line 2: TypeError/],
    ['view: { node() { for (;;); } }', /view.node, line/],
    ["view: { node: () => ({ status: ['Up', 'happy'] }) }", /status.1: expected .*"idle".*got "happy"/],
    ["view: { node: () => ({ title: 'x' }) }", /title: this key is unknown/],
    ["view: { sets: () => [{ nodes: ['Z'] }] }", /view.sets, 0.nodes.0/],
    ["view: { colors: { red: 'url(x)' } }", /"red" needs one of value-red/],
    ['view: { nodes: () => ({}) }', /unknown key "nodes".*node/],
    ['view: 3', /view must be an object/],
  ])('%s', (view, error) => {
    const { recording, at } = draw(customScenario(`${view}, onStart(s) { s.log.push(1) }`))
    const { cards, viewError } = at(recording.length)
    expect(viewError).toMatch(error)
    expect(cards.map(({ fields }) => fields[0].value)).toEqual(['[1]', '[1]'])
  })
})

test('members of a set that are not neighbors get an outline each', () => {
  const members = "nodes: ['A', 'B', 'C', 'D', 'E'], view: { sets: () => [{ nodes: ['A', 'C', 'D'] }] }"
  expect(draw(customScenario(members)).at(0).outlines).toHaveLength(3)
})

test('only whole words get a color', () => {
  const colors = new Map([
    ['red', 'value-red'],
    ['a+b', 'value-blue'],
  ])
  expect(splitAtColoredWords('stored red, a+b', colors).map(({ text, color }) => color ?? text)).toEqual([
    'stored ',
    'value-red',
    ', ',
    'value-blue',
  ])
})

test('a handler cannot name a line that the pseudocode lacks', () => {
  const members = "pseudocode: { main: { go: 'go' } }, onStart(s, ctx) { ctx.line('stop') }"
  expect(() => draw(customScenario(members))).toThrow(/pseudocode has no line "stop"/)
})
