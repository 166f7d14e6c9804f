import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { createAddFileAction } from '../../../../src/labs/hdfs/controls/newFile.ts'
import { buildHdfsScene } from '../../../../src/labs/hdfs/scene.ts'
import { HDFS_FIGURE_TOGGLES } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { buildOwnSystem } from '../../../support/ownSystem.ts'
import { AREAS } from '../../../support/scenes.ts'

const HDFS_BUILD = 'mapreduce-hdfs-build'
const buildOwnHdfs = (...clicks) => buildOwnSystem(HDFS_BUILD, clicks)
const TOGGLES = Object.fromEntries(HDFS_FIGURE_TOGGLES.map(({ name, on }) => [name, on]))
const addFile = (i) => ({ do: 'write', file: `f${i}.txt`, bytes: 160 * 2 ** 20 })
const addDatanode = (i) => ({ do: 'addWorker', rack: `r${(i % 3) + 1}` })
const crash = (node) => ({ do: 'crash', node })

function sceneOf({ run, scenario }, area, overrides = {}, hasLimitedMoves = false) {
  const input = createStillSceneInput(run.end, scenario.config, AREAS[area].box, TOGGLES)
  return buildHdfsScene({ ...input, ...AREAS[area], canEdit: true, ...overrides }, undefined, hasLimitedMoves)
}

const textsOf = ({ callouts }) => callouts.map(({ lines }) => lines.join(' '))

test('a selected block gives the reason for each replica, in fewer words on a phone', () => {
  const start = buildOwnHdfs()
  expect(textsOf(sceneOf(start, 'desktop'))).toEqual([])
  expect(textsOf(sceneOf(start, 'desktop', { chosen: 'blk_1' }))[1]).toMatch(/^w3: .*survives a rack failure\.$/)
  expect(textsOf(sceneOf(start, 'phone', { chosen: 'blk_1' }))).toEqual([
    'w1: datanodes take turns',
    'w3: different rack',
    'w4: same rack as w3',
  ])
  expect(textsOf(sceneOf(start, 'phone', { chosen: 'blk_1', keyStep: { isQuestion: true } }))).toEqual([])
})

test('the reasons tell a lost replica from its replacement', () => {
  const texts = textsOf(sceneOf(buildOwnHdfs(crash('w1')), 'desktop', { chosen: 'blk_1' }))
  expect(texts.filter((text) => text.startsWith('w1 (down)'))).toHaveLength(1)
  expect(texts.filter((text) => text.includes('Re-replication chose'))).toHaveLength(1)
})

test('a new datanode ends the highlight of the blocks of an earlier write', () => {
  expect(sceneOf(buildOwnHdfs(addFile(1)), 'desktop').shadedBlocks.size).toBe(3)
  expect(sceneOf(buildOwnHdfs(addFile(1), addDatanode(0)), 'desktop').shadedBlocks.size).toBe(0)
})

test('a narrow client card does not describe one file above another file', () => {
  const written = buildOwnHdfs(addFile(1), addFile(2), addFile(3))
  expect(sceneOf(written, 'phone').client.requestLines.join(' ')).toBe('has written f3.txt')
  expect(sceneOf(written, 'phone', { chosen: 'blk_1' }).client.requestLines).toEqual([])
})

test('a new file avoids the name of a file that the namenode does not know yet', () => {
  const { recording, scenario, run } = buildOwnHdfs({ ...addFile(0), file: 'notes.txt' })
  const action = createAddFileAction(recording.frame(run.changes[0].step.index), scenario.config)
  expect(action).toMatchObject({ file: 'notes2.txt', bytes: 160 * 2 ** 20 })
})

test('a task and a figure that cannot be edited have no add buttons', () => {
  const start = buildOwnHdfs()
  for (const scene of [sceneOf(start, 'desktop', {}, true), sceneOf(start, 'desktop', { canEdit: false })])
    expect([scene.addFileButton, scene.addDatanodeButtons]).toEqual([undefined, undefined])
})

describe.each([0, 3, 24])('with %i added datanodes and files', { tags: ['slow'] }, (count) => {
  test.each(Object.keys(AREAS))('the buttons and the reasons cover nothing on a %s', (area) => {
    const actions = [...range(count).map(addDatanode), ...range(count).map(addFile)]
    const scene = sceneOf(changeLesson(HDFS_BUILD, { actions, continues: false }), area, { chosen: 'blk_2' })
    const marks = [scene.addFileButton, ...scene.addDatanodeButtons.values(), ...scene.callouts].map(({ box }) => box)
    expect(marks).toHaveLength(7)
    const others = [...scene.layout.cards, ...scene.client.files.flatMap(({ strip, caption }) => [strip, caption])]
    for (const [i, box] of marks.entries()) {
      expect([...marks.slice(i + 1), ...others].filter((other) => rectsOverlap(box, other))).toEqual([])
      expect(Math.min(box.x, box.y, scene.space.width - box.x - box.width)).toBeGreaterThanOrEqual(0)
    }
  })
})

test.each([
  [[], /^No existing block moves to the new datanode w7\./],
  [['w1', 'w2', 'w3', 'w4'].map(crash), /The new datanode w7 receives 3 replicas/],
])('the conclusion says what a datanode receives that is added after %j', { tags: ['slow'] }, (actions, expected) => {
  expect(buildOwnHdfs(...actions, addDatanode(0)).conclusion).toMatch(expected)
})
