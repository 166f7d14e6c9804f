import { expect, test } from 'vitest'
import { changeLesson } from '../../../support/changedRuns.ts'
import { layOutMesosFrame } from './support.ts'

test.each([
  ['cpus', { cpus: 2, mem_gb: 1 }],
  ['mem_gb', { cpus: 1, mem_gb: 3 }],
])('brackets that all measure %s touch only that bar', (kind, demand) => {
  const frameworks = ['A', 'B'].map((name) => ({
    name,
    tasksPerOffer: 1,
    tasks: [{ name: 'task', ...demand, duration_s: 60, count: 6 }],
  }))
  const { recording } = changeLesson('mesos-drf-contended', { config: { frameworks } }).run
  const { bars, brackets } = layOutMesosFrame(recording, recording.length).marks.diagram
  const gap = (a, b) => Math.max(a.y - b.y - b.height, b.y - a.y - a.height)
  const touched = bars.filter((bar) => brackets.some((bracket) => gap(bar.box, bracket.box) < 10))
  expect(touched.map((bar) => bar.kind)).toEqual([kind])
})
