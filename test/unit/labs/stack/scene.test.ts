import { expect, test } from 'vitest'
import { buildStackScene, STACK_VIEW_TOGGLES } from '../../../../src/labs/stack/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each(['desktop', 'phone'])('the scene of a word count on a %s', { tags: ['slow'] }, async (area) => {
  const inputs = listSceneInputs(publicScenario('stack-word-count'), STACK_VIEW_TOGGLES, AREAS[area])
  const { picture, ...scene } = buildStackScene(inputs.at(-1))
  await expect(formatScene({ ...scene, request: picture.request })).toMatchFileSnapshot(`scenes/word-count-${area}.txt`)
})
