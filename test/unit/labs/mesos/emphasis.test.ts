import { expect, test } from 'vitest'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { layOutMesosFrame, publicRun, recordedMesos, writtenKeyStep } from './support.ts'

test('a statement about one agent fades the others, but a question fades none', () => {
  const run = publicRun('mesos-two-frameworks')
  const fadedBy = (claim: string, isQuestion = false) =>
    layOutMesosFrame(run, run.length, undefined, { messages: false }, writtenKeyStep(run.length, claim, isQuestion))
      .marks.agents.filter(({ isFaded }) => isFaded)
      .map(({ name }) => name)
  expect(fadedBy('Look at [S1].')).toEqual(['S2', 'S3'])
  expect(fadedBy('Look at [Hadoop].')).toEqual([])
  expect(fadedBy('Look at [S1]. *Which agent is next?*', true)).toEqual([])
})

test('as in the design, a smaller agent has a shorter card, and all agents have the same cells', () => {
  const { agents } = layOutMesosFrame(publicRun('mesos-two-frameworks'), 0).layout
  expect(new Set(agents.map(({ total }) => total.cpus)).size).toBeGreaterThan(1)
  const [small, large, equallyLarge] = agents.map(({ box }) => box.width)
  expect(small).toBeLessThan(large)
  expect(equallyLarge).toBe(large)
  expect(new Set(agents.map(({ scale }) => scale.pitch)).size).toBe(1)
})

test('the brackets measure the sum of the shares if the master ranks by it', () => {
  const frameworks = [2, 3].map((mem_gb) => ({
    name: `F${mem_gb}`,
    tasksPerOffer: 1,
    tasks: [{ cpus: 1, mem_gb, count: 4 }],
  }))
  const run = recordedMesos(mesosScenario({ agents: { count: 1, cpus: 10, mem_gb: 20 }, frameworks, allocator: 'sum' }))
  const { brackets } = layOutMesosFrame(run, run.length).marks.diagram
  expect(brackets.map(({ framework: { addends, fraction } }) => [addends, fraction])).toEqual([
    [[0.4, 0.4], 0.8],
    [[0.4, 0.6], 1],
  ])
})

test('the share diagram says why a framework declines', () => {
  const run = publicRun('mesos-drf-priority')
  const declines = Array.from({ length: 80 }, (_, step) =>
    layOutMesosFrame(run, Math.min(step, run.length)).marks.diagram.queues.flatMap(
      ({ framework }) => framework.decline ?? [],
    ),
  ).flat()
  expect(declines[0].lacking).toBe('mem_gb')
  expect(declines[0].texts[0]).toBe('✕ A declines: A5 needs 4 GB, but the offer has only 2 GB')
})
