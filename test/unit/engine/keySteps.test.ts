import { describe, expect, test } from 'vitest'
import { findStepNumbersOfKeySteps, unreachedKeyStepWarnings } from '../../../src/engine/record/keySteps.ts'
import { defineMilestones } from '../../../src/narration/defineMilestones.ts'
import { chordScenario, publicScenario, recordedChord } from '../../support/scenarios.ts'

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
