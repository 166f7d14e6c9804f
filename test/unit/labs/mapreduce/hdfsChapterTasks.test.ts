import { cross } from 'd3-array'
import { expect, test } from 'vitest'
import { evaluateTaskInRun } from '../../../../src/engine/lecture/task.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { keepReportedLocations } from '../../../../src/labs/hdfs/model/reportedLocations.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { publicLecture } from '../../../support/lectures.ts'
import { recordJob } from './support.ts'

const stops = (await publicLecture('chapter-hdfs')).sections.flatMap((section) => section.stops)

function taskOf(stopTitle: string) {
  const { scenario, beats } = stops.find(({ title }) => title === stopTitle)
  return { scenario, ...beats.find(({ task }) => task).task }
}

function play(goals, attempt) {
  const { recording, config } = recordJob(attempt)
  return {
    met: evaluateTaskInRun(goals, getLoadedProtocol('mapreduce'), attempt, 10_000).map(({ met }) => met),
    ...buildHdfsViewModel(recording.frame(recording.length), config),
  }
}

test('the goals of the placement task agree with the figure for every choice of racks', () => {
  const { scenario, goals, settings } = taskOf('Place the replicas')
  for (const [second_replica_rack, third_replica_rack] of cross(settings[0].values, settings[1].values)) {
    const config = { ...scenario.config, second_replica_rack, third_replica_rack }
    const { met, blocks, datanodes } = play(goals, { ...scenario, config })
    const racks = blocks[0].locations.map(({ datanode }) => datanodes.find(({ name }) => name === datanode).rack)
    expect(racks).toEqual(['r1', second_replica_rack, third_replica_rack])
    expect(met).toEqual([racks.includes('r2'), racks[2] === 'r2'])
  }
})

test('after the namenode restarts, its table has only the locations that block reports have named', () => {
  const { recording, config } = recordJob(stops.find(({ title }) => title === 'Without the namenode').scenario)
  const locationsAt = (step: number) =>
    keepReportedLocations(recording.frame(step), buildHdfsViewModel(recording.frame(step), config)).blocks.map(
      ({ locations }) => locations.map(({ datanode }) => datanode).join(' '),
    )
  const [crash, restart] = ['crash', 'recover'].map((kind) => recording.steps.find((step) => step.kind === kind).index)
  const report = recording.steps.find(({ index, from }) => index > restart && from === 'w4').index
  expect(locationsAt(crash - 1)).toEqual(['w1 w4 w5', 'w4 w2 w3', 'w2 w5 w6'])
  expect(locationsAt(restart)).toEqual(['', '', ''])
  expect(locationsAt(report)).toEqual(['w1 w4', 'w4', ''])
  expect(locationsAt(recording.length)).toEqual(['w1 w4 w5', 'w4 w2 w3', 'w2 w5 w3'])
})

test('a write survives every offered crash, and the goal agrees with the racks in the figure', () => {
  const { scenario, goals } = taskOf('A crash during a write')
  const { recording } = recordJob(scenario)
  const at_ms = Math.ceil(recording.steps.filter(({ input }) => input?.kind === 'allocated')[1].time_us / 1000)
  for (const node of scenario.allowed[0].nodes) {
    const actions = [...scenario.actions, { do: 'crash', node, at_ms }]
    const { met, datanodes, lastRequest } = play(goals, { ...scenario, actions })
    const holders = datanodes.filter(({ isUp, blocks }) => isUp && blocks.some(({ id }) => id === 'blk_2'))
    expect(lastRequest.words, node).toBe('has written log.txt')
    expect(met, node).toEqual([new Set(holders.map(({ rack }) => rack)).size === 1])
  }
})

test('the write that the crash of w4 interrupts stores blk_1 on w1 and w5', () => {
  const { scenario, goals } = taskOf('A crash during a write')
  const holders = play(goals, scenario).datanodes.filter(({ blocks }) => blocks.some(({ id }) => id === 'blk_1'))
  expect(holders.map(({ name }) => name)).toEqual(['w1', 'w5'])
})

test.each([
  ['Losing a rack', 'blk_1', ['w1']],
  ['Losing a rack', 'blk_3', ['w2']],
  ['A long timeout', 'blk_1', []],
])('at the end of the stop %j, the running datanodes with %s are %j', (stopTitle, block, expected) => {
  const { datanodes } = play([], stops.find(({ title }) => title === stopTitle).scenario)
  const holders = datanodes.filter(({ isUp, blocks }) => isUp && blocks.some(({ id }) => id === block))
  expect(holders.map(({ name }) => name)).toEqual(expected)
})
