import { beforeEach, describe, expect, test, vi } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { chordLessons } from '../../../../src/labs/chord/lessons.ts'
import { defaultContactNode, listJoinedChordNodes } from '../../../../src/labs/chord/model/contacts.ts'
import { createRingSettings } from '../../../../src/labs/chord/settings/ringSettings.ts'
import { suggestRerunWithSuccessorLists } from '../../../../src/labs/chord/successorListRemedy.ts'
import { readForm } from '../../../../src/problems/definition.ts'
import { nodesWithWrongPointers } from '../../../../src/protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../../src/protocols/chord/checks/ringSurvey.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { usePlayer } from '../../../../src/store/player/player.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { chordDocument, publicScenario, publicScenarioNames, read, recordedChord } from '../../../support/scenarios.ts'

const opened = () => mainSession.getState().opened
const recorded = () => vi.waitUntil(() => opened().recording.complete && !opened().isRecording, { timeout: 20_000 })

async function openAtEnd(name: string) {
  await mainSession.getState().open(publicScenario(name), { builtIn: name })
  await recorded()
  mainSession.getState().goTo(opened().length)
}

beforeEach(() => {
  useNotices.setState({ notices: [] })
  // Node.js has no animation frames.
  usePlayer.setState({ resume: () => {}, seek: mainSession.getState().goTo })
})

/** Returns the scenario after these fields have changed in Settings, or else the form's error. */
function changeSettings(scenario, changes) {
  const system = createRingSettings(scenario, recordedChord({ ...scenario, actions: [] }).addressesAt(0))
  const { value, error } = readForm(system, { ...system.readScenario(scenario), ...changes })
  return error ?? read(toScenarioDocument(system.applyToScenario(scenario, value)))
}

describe('the fields of the ring', () => {
  const lesson = publicScenario('chord-join-50')

  test('accept commas, spaces and hexadecimal numbers, and sort the nodes', () => {
    expect(changeSettings(lesson, { nodes: ' 14,1  8; 0x15,' }).config.nodes).toEqual([1, 8, 14, 21])
  })

  test('name the cause of invalid input', () => {
    const errors = ['', '1, x', '1, -2', '1.5', '1, 64', '8, 3, 8'].map((nodes) => changeSettings(lesson, { nodes }))
    expect([...errors, changeSettings(lesson, { m: '5' })]).toMatchInlineSnapshot(`
      [
        "Enter a number.",
        "“x” is not a whole number.",
        "“-2” is not between 0 and 63.",
        "“1.5” is not a whole number.",
        "ID 64 is too large for m = 6. It needs m = 7.",
        "“8” appears twice.",
        "The nodes and actions of this run need m = 6.",
      ]
    `)
  })

  test('accept more nodes than a problem does', () => {
    const nodes = Array.from({ length: 50 }, (_, i) => i)
    expect(changeSettings(lesson, { nodes: nodes.join() }).config.nodes).toEqual(nodes)
  })

  test.each(['chord-64-nodes', 'chord-half-fails', 'chord-virtual-nodes'])('keep the nodes and keys of %s', (name) => {
    // The actions name generated nodes, which another m replaces.
    const scenario = { ...publicScenario(name), actions: [] }
    const bits = scenario.config.bits + 1
    const { config } = changeSettings(scenario, { m: `${bits}`, rule: 'atMostKey', firstFinger: '1' })
    expect(config).toEqual({ ...scenario.config, bits, routing: 'finger', fingerRule: 'atMostKey', firstFinger: 1 })
    expect(changeSettings(publicScenario(name), { rule: 'atMostKey' }).actions).toEqual(publicScenario(name).actions)
  })

  test('hash names again when m changes, and keep the names of the nodes that remain', () => {
    const named = (bits) =>
      read(chordDocument([], { config: { bits, nodes: ['ada', 'bob'], keys: { 'index.html': 'x' } } }))
    expect(changeSettings(named(12), { m: '8' }).config).toEqual(named(8).config)
    const [ada] = named(12).config.nodes
    expect(changeSettings(named(12), { nodes: `1, ${ada}` }).config.names).toEqual({
      nodes: ['ada'],
      keys: ['index.html'],
    })
  })

  test('read a letter beside names, but not inside a name', () => {
    const { notation } = changeSettings(lesson, { nodes: 'N1 = 8, N2 = 20', keys: 'K5, index.html = 42' }).config
    expect(notation).toEqual({ keyPrefix: 'K', nodeNames: { N1: 8, N2: 20 }, keyNames: { 'index.html': 42 } })
  })

  test('change only the notation if the nodes stay the same', () => {
    const { config, actions } = changeSettings(lesson, { nodes: lesson.config.nodes.map((id) => `N${id}`).join() })
    expect([config, actions]).toEqual([{ ...lesson.config, notation: { nodePrefix: 'N' } }, lesson.actions])
  })

  test.each(publicScenarioNames.filter((name) => /^chord-(?!challenge)/.test(name)))(
    'give a stable ring in %s',
    (name) => {
      const recording = recordedChord(changeSettings(publicScenario(name), { nodes: '1, 8, 14, 42' }))
      const start = recording.frame(0)
      expect([recording.length, start.addresses, nodesWithWrongPointers(analyzeChordRing(start))]).toEqual([
        0,
        [1, 8, 14, 42],
        [],
      ])
      expect(start.state(8).fingers.slice(0, 6)).toEqual([14, 14, 14, 42, 42, 42])
    },
  )

  test('stored keys do not prevent m from shrinking to fit the nodes', () => {
    const ring = changeSettings(lesson, { nodes: '0, 1, 3' })
    expect(Object.keys(changeSettings(ring, { m: '3' }).config.keys)).toEqual(['2', '6'])
  })
})

test('a form never suggests a contact node that is still joining', () => {
  const recording = recordedChord(publicScenario('chord-join-50'))
  const contactAt = (step: number) =>
    defaultContactNode(recording.frame(step), listJoinedChordNodes(recording.frame(step)), 50)
  expect(listJoinedChordNodes(recording.frame(1))).not.toContain(50)
  expect([1, 7, 16].map(contactAt)).toEqual([4, 4, 50])
})

describe('a crash at the end of the tour', () => {
  test.each([4, 8, 15, 20, 32, 35, 44, 50, 58])(
    'of node %i is repaired by one remedy while the node stays down',
    { tags: ['slow'] },
    async (node) => {
      await openAtEnd('chord-join-50')
      expect(suggestRerunWithSuccessorLists(opened())).toBeUndefined()
      mainSession.getState().act({ do: 'crash', node })
      suggestRerunWithSuccessorLists(opened()).run()
      await recorded()
      const end = opened().recording.frame(opened().length)
      expect([
        end.status(node),
        analyzeChordRing(end).live.length,
        nodesWithWrongPointers(analyzeChordRing(end)),
      ]).toEqual(['crashed', 8, []])
      expect(useNotices.getState().notices).toEqual([])
    },
  )
})

test.each(Object.entries(chordLessons.byScenario).filter(([, { suggestion }]) => 'run' in suggestion))(
  'the suggestion of %s runs without an error',
  { tags: ['slow'] },
  async (name, { suggestion }) => {
    await openAtEnd(name)
    const before = opened().recording
    suggestion.run()
    await recorded()
    expect(opened().recording).not.toBe(before)
    expect(useNotices.getState().notices).toEqual([])
  },
)
