import { beforeEach, describe, expect, test, vi } from 'vitest'
import { toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import { chordLessons } from '../../../../src/labs/chord/lessons.ts'
import { defaultContactNode, listJoinedChordNodes } from '../../../../src/labs/chord/model/contacts.ts'
import {
  createStableRingScenario,
  minRingIdentifierBits,
  parseNodeList,
  resizeRingIdSpace,
} from '../../../../src/labs/chord/settings/customRing.ts'
import { suggestRerunWithSuccessorLists } from '../../../../src/labs/chord/successorListRemedy.ts'
import { nodesWithWrongPointers } from '../../../../src/protocols/chord/checks/properties.ts'
import { analyzeChordRing } from '../../../../src/protocols/chord/checks/ringSurvey.ts'
import { useNotices } from '../../../../src/store/notices.ts'
import { usePlayer } from '../../../../src/store/player/player.ts'
import { mainSession } from '../../../../src/store/session/session.ts'
import { publicScenario, publicScenarioNames, read, recordedChord } from '../../../support/scenarios.ts'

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

describe('the node list', () => {
  test('accepts commas, spaces and hexadecimal numbers, and sorts the nodes', () => {
    expect(parseNodeList(' 14,1  8; 0x15,', 6)).toEqual({ nodes: [1, 8, 14, 21] })
  })

  test('names the cause of invalid input', () => {
    const errors = ['', '1, x', '1, -2', '1.5', '1, 64', '8, 3, 8', '99999999999'].map((text) => parseNodeList(text, 6))
    expect(errors.filter((result) => 'nodes' in result)).toEqual([])
    expect(errors.map(({ error }) => error)).toMatchInlineSnapshot(`
      [
        "Enter at least one node, for example 1, 4, 7.",
        "“x” is not a whole number.",
        "“-2” is not between 0 and 63.",
        "“1.5” is not a whole number.",
        "Node 64 is too large. With m = 6, identifiers range from 0 to 63. Increase m to 7.",
        "“8” appears twice.",
        "“99999999999” is not between 0 and 63.",
      ]
    `)
  })

  test.each(publicScenarioNames.filter((name) => /^chord-(?!challenge)/.test(name)))(
    'gives a stable ring in %s',
    (name) => {
      const recording = recordedChord(
        read(toScenarioDocument(createStableRingScenario(publicScenario(name), [1, 8, 14, 42]))),
      )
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
    const ring = createStableRingScenario(publicScenario('chord-join-50'), [0, 1, 3])
    expect(minRingIdentifierBits(ring)).toBe(3)
    expect(Object.keys(read(toScenarioDocument(resizeRingIdSpace(ring, 3))).config.keys)).toEqual(['2', '6'])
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
