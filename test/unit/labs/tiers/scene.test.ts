import { expect, test } from 'vitest'
import { buildWebTiersScene } from '../../../../src/labs/tiers/scene.ts'
import { WEB_TIERS_TOGGLES } from '../../../../src/labs/tiers/toggles.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['tiers-request', 2, 'desktop'],
  ['tiers-hedged', 2, 'phone'],
])('the scene of %s at key step %i on a %s', async (name, index, area) => {
  const inputs = listSceneInputs(publicScenario(name), WEB_TIERS_TOGGLES, AREAS[area])
  const { model, ...scene } = buildWebTiersScene(inputs[index])
  await expect(formatScene({ ...scene, waits: model.waits })).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
