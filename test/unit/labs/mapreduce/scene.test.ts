import { expect, test } from 'vitest'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { buildJobScene } from '../../../../src/labs/mapreduce/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

const sceneOf = async (name: string, index: number, area: string, toggles = {}, changes = {}) => {
  const scenario = publicScenario(`mapreduce-${name}`)
  const input = listSceneInputs(scenario, listMapReduceToggles(scenario), AREAS[area]).at(index)
  return buildJobScene({ ...input, ...changes, toggles: { ...input.toggles, ...toggles } })
}

test.each([
  ['columns', 'hello-world', 3, 'desktop', { nodes: true }, {}],
  ['narrow', 'hello-world', -1, 'phone', {}, {}],
  ['tiles', 'hello-world', 3, 'desktop', {}, { box: { width: 600, height: 80 } }],
  ['schedule', 'hello-world', -1, 'desktop', { schedule: true }, { isOutcome: false }],
  ['overview', 'hello-world', 3, 'desktop', { overview: true }, {}],
])('the %s scene of a job', async (kind, ...options) => {
  const { model: _, columns, ...scene } = await sceneOf(...options)
  const marks = { ...scene, columns: columns && { ...columns, viewModel: undefined } }
  await expect(formatScene(marks)).toMatchFileSnapshot(`scenes/job-${kind}.txt`)
})

test('a derived key step highlights its parts, or else the current event', async () => {
  const activeOf = async (subjects) => {
    const { columns } = await sceneOf('hello-world', 3, 'desktop', {}, { keyStep: { isDerived: true, subjects } })
    return [columns.hasSubject, columns.markedKey, [...columns.active]]
  }
  expect(await activeOf({ keys: ['Hello'], parts: ['reduce 0'] })).toEqual([true, 'Hello', ['reduce 0']])
  expect(await activeOf({})).toEqual([false, undefined, []])
})
