import { expect, test } from 'vitest'
import { read } from '../../../support/scenarios.ts'
import { layOutMesosFrame, recordedMesos, taskLinesOf } from './support.ts'

test.each([
  [2, true, 'P1 blocked on S1'],
  [2, false, 'P1 running on S1'],
  [1, true, 'P1 running on S1'],
])('with %i tasks, one agent and the toggle set to %s, the card says “%s”', (count, blocked, expected) => {
  const config = {
    agents: [{ name: 'S1', cpus: 4, mem_gb: 8 }],
    frameworks: [{ name: 'Pregel', tasks: [{ name: 'task 1', cpus: 3, mem_gb: 3, count }] }],
  }
  const recording = recordedMesos(
    read({ schema: 'clusterscope/1', lab: 'mesos', title: 'Blocked tasks', config, actions: [], until_ms: 3000 }),
  )
  const { marks } = layOutMesosFrame(recording, recording.length, undefined, { blocked })
  expect(taskLinesOf(marks.frameworks[0])[0]).toBe(expected)
})
