import { describe, expect, test } from 'vitest'
import { stateChangesOf } from '../../../src/engine/record/step.ts'
import { getDisplayedStepDetails } from '../../../src/scene/frameFocus.ts'
import { chordScenario, recordedChord } from '../../support/scenarios.ts'

describe('the focus of a frame', () => {
  // With a successor list, a node keeps track of each request until the reply arrives.
  const recording = recordedChord(chordScenario([{ do: 'stabilize', node: 8 }], { config: { successors: 3 } }))

  test('recording a pending request does not count as a state change', () => {
    const asks = recording.frame(1)
    expect(stateChangesOf(recording.steps[0] as never).map(({ field }) => field)).toContain('waiting')
    expect(getDisplayedStepDetails(asks)).toMatchObject({ changes: [], nodes: [8, 15] })
  })

  test('bookkeeping fields are never shown as changes, even in a branch', () => {
    for (const one of [recording, recording.prefix(recording.length)]) {
      for (let cursor = 0; cursor <= one.length; cursor++) {
        const fields = getDisplayedStepDetails(one.frame(cursor)).changes.map(({ field }) => field)
        expect(fields.filter((field) => ['waiting', 'requests'].includes(field))).toEqual([])
      }
    }
  })
})
