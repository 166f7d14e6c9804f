import { expect, test } from 'vitest'
import { RAFT_TOGGLES } from '../../../../src/labs/raft/model/toggles.ts'
import { buildRaftScene } from '../../../../src/labs/raft/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['raft-figure-8', 2, 'desktop'],
  ['raft-figure-8', 2, 'phone'],
])('the scene of %s at key step %i on a %s', async (name, index, area) => {
  const inputs = listSceneInputs(publicScenario(name), RAFT_TOGGLES, AREAS[area])
  const { model: _, ...scene } = buildRaftScene(inputs[index])
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
