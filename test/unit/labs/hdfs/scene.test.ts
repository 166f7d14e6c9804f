import { expect, test } from 'vitest'
import { buildHdfsScene } from '../../../../src/labs/hdfs/scene.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, formatScene, listSceneInputs } from '../../../support/scenes.ts'

const TOGGLES = ['client', 'files', 'namenode', 'metadata', 'racks', 'highlight', 'pipeline'].map((name) => ({
  name,
  label: name,
  on: true,
}))
const listInputs = (area: string) => listSceneInputs(publicScenario('mapreduce-hdfs-write'), TOGGLES, AREAS[area])

test.each([
  [2, 'desktop'],
  [2, 'phone'],
])('the scene of a write at key step %i on a %s', async (index, area) => {
  const { space, layout, client, table, hops, hopNumbers, captions, messages } = buildHdfsScene(listInputs(area)[index])
  const scene = {
    space,
    layout,
    files: client.files.map(({ strip }) => strip),
    columns: table.columns,
    hops: hops.map(({ from, to, status, route }) => ({ from, to, status, route })),
    hopNumbers,
    captions,
    messages: messages.map(({ label, rest }) => ({ label, rest })),
  }
  await expect(formatScene(scene)).toMatchFileSnapshot(`scenes/write-${index}-${area}.txt`)
})

test.each([
  ['repair', 'desktop', 'repair'],
  ['race', 'desktop', 'race'],
  ['blockSize', 'desktop', 'blockSize'],
  ['cluster', 'desktop', 'cluster'],
  ['cluster', 'phone', 'racks'],
])('with the toggle %s on a %s, the scene is of the kind %s', async (toggle, area, kind) => {
  const input = listInputs(area).at(-1)
  expect(buildHdfsScene({ ...input, toggles: { ...input.toggles, [toggle]: true } }).kind).toBe(kind)
})
