import { expect, test } from 'vitest'
import { addStartOfHandover, getStepDetailsWithHeadline } from '../../../../src/labs/chord/model/headlineNodes.ts'
import { findSubjectsOfHeadline } from '../../../../src/narration/story/subjectsOfHeadline.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import type { SceneKeyStep } from '../../../../src/scene/sceneInput.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'

const toKeyStep = (claim: string, checkedPaths: string[]) => ({
  subjects: findSubjectsOfHeadline('chord', claim),
  checkedPaths,
})

test('the nodes that a headline names follow the nodes of the step, but keys and unknown nodes do not', () => {
  const frame = recordedChord(publicScenario('chord-join-50')).frame(1)
  const step = getDisplayedStepDetails(frame)
  const claim = 'Node [32] asks *node 8* and node 15 for key 20, but not node 9.'
  expect(step.nodes).toEqual([50, 15])
  expect(getStepDetailsWithHeadline(frame, new Map([[1, toKeyStep(claim, [])]])).nodes).toEqual([50, 15, 32, 8])
})

test('a headline about another pointer highlights the change of that pointer since the previous key step', () => {
  const frame = recordedChord(publicScenario('chord-broken-two-rings')).frame(36)
  const changesFor = (claim: string, path: string) => {
    const headlines = new Map([19, 36].map((step) => [step, toKeyStep(claim, [path])]))
    return getStepDetailsWithHeadline(frame, headlines).changes
  }
  expect(changesFor('Node [60]', 'nodes.60.successors')).toEqual([
    { node: 60, field: 'successor', before: 25, after: 19 },
  ])
  expect(changesFor('Node [19]', 'nodes.60.successors')).toEqual([])
  expect(changesFor('Node [19]', 'nodes.19.predecessor')).toEqual(getDisplayedStepDetails(frame).changes)
})

test('a key step at the arrival of keys shows the new predecessor, unless an earlier key step has shown it', () => {
  const recording = recordedChord(publicScenario('chord-join-50'))
  const frame = recording.frame(12)
  const listChanges = (steps: number[]) => {
    const keySteps = steps.map((step) => ({ step }) as SceneKeyStep)
    const { changes } = addStartOfHandover(getDisplayedStepDetails(frame), { frame, recording, keySteps })
    return changes.map(({ node, field }) => `${node}.${field}`).toSorted()
  }
  expect(listChanges([9, 12])).toEqual(['50.keys', '58.keys', '58.predecessor'])
  expect(listChanges([11, 12])).toEqual(['50.keys'])
  expect(listChanges([9, 15])).toEqual(['50.keys'])
})
