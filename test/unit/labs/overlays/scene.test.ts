import { expect, test } from 'vitest'
import { FIGURE_TOGGLES_BY_DHT } from '../../../../src/labs/overlays/model/toggles.ts'
import { buildOverlayScene } from '../../../../src/labs/overlays/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['can', 2, 'desktop'],
  ['pastry', 2, 'phone'],
  ['kademlia', 2, 'presenter'],
])('the scene of a lookup in %s at key step %i on a %s', async (overlay, index, area) => {
  const name = `overlays-${overlay}-lookup`
  const inputs = listSceneInputs(publicScenario(name), FIGURE_TOGGLES_BY_DHT[overlay], AREAS[area])
  const { picture: _, explained: __, ...scene } = buildOverlayScene(inputs[index])
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
