import { expect, test } from 'vitest'
import { LINEAGE_TOGGLES } from '../../../../src/labs/spark/model/lineageToggles.ts'
import { buildSparkScene } from '../../../../src/labs/spark/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['spark-reduce-by-key', 3, 'desktop'],
  ['spark-lazy', 4, 'phone'],
])('the scene of %s at key step %i on a %s', async (name, index, area) => {
  const inputs = listSceneInputs(publicScenario(name), LINEAGE_TOGGLES, AREAS[area])
  const { space, layout, nodes, arrows, files, messages } = buildSparkScene(inputs[index])
  const slots = layout.slots.map(({ rddId, boxes, file }) => ({ rddId, boxes, file }))
  const scene = { space, slots, nodes, arrows: arrows.map(({ path }) => path), files, messages }
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
