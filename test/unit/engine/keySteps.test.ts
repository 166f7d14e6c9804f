import { describe, expect, test } from 'vitest'
import { findStepNumbersOfKeySteps, unreachedKeyStepWarnings } from '../../../src/engine/record/keySteps.ts'
import { unknownCheckPathWarnings } from '../../../src/engine/record/misspelledPaths.ts'
import { defineMilestones } from '../../../src/narration/defineMilestones.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { checkLectureClaims } from '../../../src/page-models/checkLecture.ts'
import { chordScenario, publicScenario, recorded, recordedChord } from '../../support/scenarios.ts'

const keySteps = (...positions: string[]) => positions.map((at) => ({ at, claim: '', check: [] }))

test('rewording a milestone does not change its id', () => {
  const milestones = defineMilestones({ adopt: (node: number, other: number) => `Node ${node} points to ${other}` })
  expect(milestones.adopt(58, 50)).toEqual({
    kind: 'adopt',
    id: 'adopt(58, 50)',
    label: 'Node 58 points to 50',
    args: [58, 50],
  })
})

describe('a key step', () => {
  test('resolves by milestone id, event name, start and end', () => {
    const recording = recordedChord(publicScenario('chord-join-50'))
    const positions = keySteps('adopt(58, 50)', 'notify 50>58', 'start', 'end')
    expect(findStepNumbersOfKeySteps(recording, positions, true)).toEqual([11, 11, 0, 16])
  })

  test('resolves to a repeated milestone by its number', () => {
    const heal = { do: 'heal', mark: 'again' }
    const recording = recordedChord(chordScenario([heal, heal]))
    expect(findStepNumbersOfKeySteps(recording, keySteps('again', 'again #2'), true)).toEqual([1, 2])
  })

  test('resolves to a reworded mark by its mark_id', () => {
    const recording = recordedChord(chordScenario([{ do: 'heal', mark: 'New label', mark_id: 'old label' }]))
    expect(findStepNumbersOfKeySteps(recording, keySteps('old label', 'New label'), true)).toEqual([1, undefined])
    expect(recording.milestones[0].label).toBe('New label')
  })

  test('that does not occur in the run is reported with its position', () => {
    const recording = recordedChord(publicScenario('chord-join-50'))
    const warnings = unreachedKeyStepWarnings(recording, keySteps('start', 'adopt(58, 51)'))
    expect(warnings).toEqual([expect.stringContaining('"adopt(58, 51)"')])
    expect(warnings).toMatchInlineSnapshot(`
      [
        "beats[1].at: this run has no milestone or event "adopt(58, 51)", so the key step is skipped.",
      ]
    `)
  })
})

describe('a check that expects null', () => {
  const warn = (scenario) => {
    const protocol = getLoadedProtocol(scenario.lab)
    return unknownCheckPathWarnings(protocol, scenario, recorded(protocol, scenario))
  }

  test('is reported if its path is misspelled, and fails the check of a lecture', async () => {
    const beats = [{ at: 'start', claim: '', check: [{ path: 'nodes.50.predecesor', equals: null }] }]
    const scenario = { ...publicScenario('chord-join-50'), beats }
    const reason =
      'nodes.50.predecesor is always null, because this run has nothing named "predecesor". Did you mean predecessor?'
    expect(warn(scenario)).toEqual([`beats[0].check: ${reason}`])
    const lecture = { sections: [{ stops: [{ kind: 'run', title: '', scenario, beats }] }] }
    expect(await checkLectureClaims(lecture, async () => scenario)).toMatchObject([{ reason }])
  })

  test.each(['chord-join-50', 'quorum-put-k14', 'tiers-lost-shard', 'overlays-kademlia-failure'])(
    'is accepted for the missing values in %s',
    (name) => expect(warn(publicScenario(name))).toEqual([]),
  )
})
