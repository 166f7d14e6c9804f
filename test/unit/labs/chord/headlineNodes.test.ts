import { expect, test } from 'vitest'
import { getStepDetailsWithHeadline } from '../../../../src/labs/chord/model/headlineNodes.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'

test('the nodes that a headline names follow the nodes of the step, but keys and unknown nodes do not', () => {
  const frame = recordedChord(publicScenario('chord-join-50')).frame(1)
  const step = getDisplayedStepDetails(frame)
  const claim = 'Node [32] asks *node 8* and node 15 for key 20, but not node 9.'
  expect(step.nodes).toEqual([50, 15])
  expect(getStepDetailsWithHeadline(frame, new Map([[1, claim]])).nodes).toEqual([50, 15, 32, 8])
})
