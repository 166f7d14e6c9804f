import { expect, test } from 'vitest'
import { buildQuorumScene } from '../../../../src/labs/quorum/scene.ts'
import { QUORUM_TOGGLES } from '../../../../src/labs/quorum/toggles.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

const listInputs = (name: string, area = 'desktop') =>
  listSceneInputs(publicScenario(name), QUORUM_TOGGLES, AREAS[area])

test.each([
  ['quorum-stale-read', 'desktop'],
  ['quorum-cap-stock', 'phone'],
  ['quorum-merkle', 'presenter'],
])('the scene of %s at its last key step on a %s', async (name, area) => {
  const { space, shapes, aside, highlight } = buildQuorumScene(listInputs(name, area).at(-1))
  const { layout: _, cards, replicas, ...marks } = shapes
  const scene = {
    space,
    aside,
    highlight,
    ...marks,
    cards: cards.map(({ name, at, width, call, status, tone }) => ({ name, at, width, call, status, tone })),
    replicas: replicas.map(({ name, at, look, lines, status }) => ({ name, at, look, lines, status })),
  }
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/${name}-${area}.txt`)
})

test('a wrong result is explained only if no written key step explains it', async () => {
  const input = listInputs('quorum-stale-read').at(-1)
  const toggles = { ...input.toggles, captions: true }
  expect(buildQuorumScene({ ...input, toggles }).aside).toBeUndefined()
  expect(buildQuorumScene({ ...input, toggles, keySteps: undefined }).aside.anomaly.kind).toBe('notLinearizable')
})

test('the end of an animation keeps the shapes of its frame', async () => {
  const [input] = listInputs('quorum-stale-read')
  expect(buildQuorumScene({ ...input, isAnimating: true }).shapes).toBe(buildQuorumScene(input).shapes)
})
