import { expect, test } from 'vitest'
import { buildThreadsScene } from '../../../../src/labs/threads/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

const TOGGLES = [{ name: 'trace', label: 'Lines run so far', on: true }]

test.each([
  ['threads-counter', 'desktop'],
  ['threads-master', 'presenter'],
  ['threads-philosophers', 'phone'],
])('the last scene of %s on a %s', async (name, area) => {
  const inputs = listSceneInputs(publicScenario(name), TOGGLES, AREAS[area])
  const { picture: _, ...scene } = buildThreadsScene(inputs.at(-1))
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${area}.txt`)
})

test('the last key step shows the last access only if the thread is one of its subjects', async () => {
  const input = listSceneInputs(publicScenario('threads-counter'), TOGGLES).at(-1)
  expect(buildThreadsScene(input).picture.actor).toBe('B')
  expect(buildThreadsScene({ ...input, keyStep: { ...input.keyStep, subjects: {} } }).picture.actor).toBeUndefined()
})

test('a data race is labeled, except during a question', async () => {
  const inputs = listSceneInputs(publicScenario('threads-counter'), TOGGLES)
  const input = inputs.find((candidate) => buildThreadsScene(candidate).racedVariable === 'counter')
  expect(buildThreadsScene({ ...input, keyStep: { ...input.keyStep, isQuestion: true } }).racedVariable).toBeUndefined()
})
