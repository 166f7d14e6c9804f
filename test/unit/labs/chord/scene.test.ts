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
  const inputs = listSceneInputs(scenario, listChordToggles(scenario.config), AREAS[area])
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

async function createSceneBuilder(name: string, index: number) {
  const scenario = publicScenario(name)
  const input = listSceneInputs(scenario, listChordToggles(scenario.config))[index]
  return (isQuestion: boolean, keys?: string[]) =>
    buildChordScene({ ...input, keyStep: { ...input.keyStep, isQuestion, subjects: { keys } } })
}

test('a question shows the position of the sought key only if that key is one of its subjects', async () => {
  const build = await createSceneBuilder('chord-lookup-37', 1)
  const targetOf = ({ shapes }) => shapes.keys.find(({ tone }) => tone === 'target')?.key
  expect([build(false), build(true), build(true, ['37'])].map(targetOf)).toEqual([37, undefined, 37])
})

test('during a question, the finger table does not compare its fingers with the key', async () => {
  const build = await createSceneBuilder('chord-lookup-54', 2)
  expect(build(false).fingers.table.soughtKey).toBe(54)
  expect(build(true).fingers.table).toMatchObject({ soughtKey: undefined, search: undefined })
})
