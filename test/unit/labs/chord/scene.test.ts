import { expect, test } from 'vitest'
import { listChordToggles } from '../../../../src/labs/chord/model/ringToggles.ts'
import { buildChordScene } from '../../../../src/labs/chord/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

test.each([
  ['chord-join-50', 1, 'desktop'],
  ['chord-join-50', 1, 'phone'],
  ['chord-lookup-54', 2, 'presenter'],
  ['chord-fingers-80', 3, 'desktop'],
  ['chord-successor-lists', 1, 'desktop'],
])('the scene of %s at key step %i on a %s', async (name, index, area) => {
  const scenario = publicScenario(name)
  const inputs = await listSceneInputs(scenario, listChordToggles(scenario.config), AREAS[area])
  const { space, ring, aside, panel, slots, subject, shapes } = buildChordScene(inputs[index])
  const { viewport: _, pointers, nodes, ...marks } = shapes
  const scene = {
    space,
    ring,
    aside,
    panel,
    slots,
    subject,
    ...marks,
    nodes: nodes.filter(({ active }) => active),
    pointers: pointers.map(({ kind, from, to, tone }) => `${kind} ${from} ${to} ${tone}`),
  }
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${index}-${area}.txt`)
})
