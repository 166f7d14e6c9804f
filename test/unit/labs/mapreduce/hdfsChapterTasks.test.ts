import { expect, test } from 'vitest'
import { evaluateTaskInRun } from '../../../../src/engine/lecture/task.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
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

test('the goals of the block size task agree with the figure for every size', () => {
  const { scenario, goals, settings } = taskOf('Choose the block size')
  for (const block_bytes of settings[0].values) {
    const { met, blocks, datanodes } = play(goals, { ...scenario, config: { ...scenario.config, block_bytes } })
    expect(blocks.length * block_bytes).toBe(scenario.actions[0].bytes)
    expect(met).toEqual([blocks.length <= 12, datanodes.every((datanode) => datanode.blocks.length > 0)])
  }
})

test('a write survives every offered crash, and the goal agrees with the racks in the figure', () => {
  const { scenario, goals } = taskOf('A crash during a write')
  const { recording } = recordJob(scenario)
  const at_ms = Math.ceil(recording.steps.findLast(({ input }) => input?.kind === 'allocated').time_us / 1000)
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
  ['Choosing racks', 'blk_2', ['w3', 'w5', 'w6']],
  ['A long timeout', 'blk_1', []],
])('at the end of the stop %j, the running datanodes with %s are %j', (stopTitle, block, expected) => {
  const { datanodes } = play([], stops.find(({ title }) => title === stopTitle).scenario)
  const holders = datanodes.filter(({ isUp, blocks }) => isUp && blocks.some(({ id }) => id === block))
  expect(holders.map(({ name }) => name)).toEqual(expected)
})
