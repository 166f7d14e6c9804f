import { expect, test } from 'vitest'
import { buildCustomProtocolScene } from '../../../../src/labs/custom/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['custom-two-phase-commit', 2, 'desktop'],
  ['custom-two-phase-commit', 2, 'phone'],
  ['custom-gossip', 1, 'desktop'],
])('the scene of %s at key step %i on a %s', async (name, index, area) => {
  const inputs = listSceneInputs(publicScenario(name), [], AREAS[area])
  const { nodes: _, selectedCard: __, ...scene } = buildCustomProtocolScene(inputs[index])
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
