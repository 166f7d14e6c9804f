import { expect, test } from 'vitest'
import { buildHdfsScene } from '../../../../src/labs/hdfs/scene.ts'
import { distance, pointOnCurve } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { AREAS, listSceneInputs } from '../../../support/scenes.ts'

const TOGGLES = ['client', 'files', 'namenode', 'metadata', 'racks', 'highlight', 'pipeline', 'reasons'].map(
  (name) => ({ name, label: name, on: true }),
)
const lesson = publicScenario('mapreduce-hdfs-blocks')
const scenes = listSceneInputs(lesson, TOGGLES, AREAS.desktop).map((input) => buildHdfsScene(input))
const indexOf = (label: string) => lesson.beats.findIndex((keyStep) => keyStep.label === label)

// The checks of a key step cannot read the locations of an open file.
test.each(['Placement', 'Block 2', 'Block 3'])(
  'the key step "%s" names the datanodes that the namenode chose, and draws the reason for each',
  (label) => {
    const { hops, roles } = scenes[indexOf(label)]
    const named = lesson.beats[indexOf(label)].claim.match(/(?<=\[)w\d(?=\])/g)
    expect(hops.map(({ to }) => to)).toEqual(named)
    expect(named.map((name) => roles.get(name))).toEqual(['round robin', 'different rack', `same rack as ${named[1]}`])
  },
)

test('every datanode stores a part of the file, and none stores all of it', () => {
  const { blocks, datanodes } = scenes.at(-1).viewModel
  expect(blocks).toHaveLength(3)
  expect(datanodes.map((datanode) => datanode.blocks.length).toSorted((a, b) => a - b)).toEqual([1, 1, 1, 2, 2, 2])
})

test('the namenode lists the datanodes of a block in the same order before and after the file is closed', () => {
  const listLocations = (label: string) =>
    scenes[indexOf(label)].viewModel.blocks.at(-1).locations.map(({ datanode }) => datanode)
  expect(['Block 3', 'File written'].map(listLocations)).toEqual([
    ['w5', 'w2', 'w1'],
    ['w5', 'w2', 'w1'],
  ])
})

test('a hop that turns back passes below the line from the client', () => {
  const [inbound, outbound] = scenes[indexOf('Block 3')].hops.map(({ route }) => route)
  const gaps = Array.from({ length: 101 }, (_, i) =>
    distance(pointOnCurve(inbound, i / 100), pointOnCurve(outbound, 0.5)),
  )
  expect(Math.min(...gaps)).toBeGreaterThan(20)
})
