import { expect, test } from 'vitest'
import { buildMesosScene } from '../../../../src/labs/mesos/scene.ts'
import { listMesosToggles } from '../../../../src/labs/mesos/toggles.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

async function buildScene(name: string, index: number, toggles = {}, area = AREAS.desktop) {
  const input = listSceneInputs(publicScenario(name), listMesosToggles(0, []), area).at(index)
  return buildMesosScene({ ...input, toggles: { ...input.toggles, ...toggles } })
}

const expectScene = (name: string, parts: object) =>
  expect(formatScene(parts)).toMatchFileSnapshot(`scenes/${name}.txt`)

test.each(['desktop', 'phone'])('the cluster on a %s', async (area) => {
  const { space, agents, rows, frameworks, offerCards } = await buildScene('mesos-remainder', 2, {}, AREAS[area])
  await expectScene(`cluster-${area}`, {
    space,
    agents,
    rows,
    frameworks,
    offers: offerCards.map(({ framework, stage, box, route }) => ({ framework, stage, box, route })),
  })
})

test('the dominant share diagram', async () => {
  const { bars, brackets, queues } = (await buildScene('mesos-drf-contended', 2, { drf: true })).diagram
  const summarize = ({ framework: { name, fraction, verdict }, ...row }) => ({ name, fraction, verdict, ...row })
  await expectScene('shares', { bars, brackets: brackets.map(summarize), queues: queues.map(summarize) })
})

test('the time chart', async () => {
  const { chart, messages } = await buildScene('mesos-remainder', -1, { times: true })
  await expectScene('time-chart', { chart, messages })
})

test('the map of a large cluster', async () => {
  const box = { width: 390, height: 200 }
  const { map, agentSummary, rows } = await buildScene('mesos-jobs-and-tasks', 1, {}, { ...AREAS.phone, box })
  await expectScene('map', { map, agentSummary, rows })
})

test('an outcome outlines the nodes of its conclusion', async () => {
  const scenario = { ...publicScenario('mesos-remainder'), beats: undefined }
  const input = listSceneInputs(scenario, listMesosToggles(0, [])).at(-1)
  const { agents, frameworks } = buildMesosScene(input)
  const outlined = [...agents, ...frameworks].filter(({ active }) => active).map(({ name }) => name)
  expect(input.keyStep.isConclusion).toBe(true)
  expect(outlined).toEqual(['S1'])
})
