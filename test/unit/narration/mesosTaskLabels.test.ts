import { expect, test } from 'vitest'
import type { World } from '../../../src/engine/kernel/world.ts'
import { narratedMesosProtocol } from '../../../src/narration/mesos/protocol.ts'
import { abbreviateFrameworkName, formatMesosTask, formatMesosTasks } from '../../../src/narration/mesos/taskLabels.ts'
import type { MesosMessage } from '../../../src/protocols/mesos/messages.ts'
import { formatResourcesInWords } from '../../../src/protocols/mesos/resources.ts'
import { publicRun } from '../labs/mesos/support.ts'

test('a framework keeps its letters when another with the same initial is added', () => {
  const names = ['Hadoop', 'MPI', 'HBase', 'F1', 'F2', 'Spark']
  expect(names.map((name) => abbreviateFrameworkName(name, names))).toEqual(['H', 'M', 'HB', 'F1', 'F2', 'Sp'])
})

test('sentences name tasks as the figure labels them', () => {
  const run = publicRun('mesos-jobs-and-tasks')
  const world = run.frame(run.length)
  expect(formatMesosTask(world, 'MPI', 'task 1')).toBe('task M1')
  expect(formatMesosTasks(world, 'Hadoop', ['task 1', 'task 5'])).toBe('tasks J1·1, J2·5')
  expect(formatMesosTask(world, 'MPI', 'large task')).toBe('the large task')
  expect(formatMesosTasks(world, 'MPI', ['map 1', 'reduce 1'])).toBe('map 1, reduce 1')
})

test('message labels name tasks as the figure does, if the world is known', () => {
  const run = publicRun('mesos-jobs-and-tasks')
  const labelsIn = (world?: World) =>
    run.messages.map(({ message }) => narratedMesosProtocol.label(message as MesosMessage, world))
  const labels = labelsIn(run.frame(run.length))
  expect(labels).toEqual(expect.arrayContaining(['run(M1)', 'run(J1·1)', 'J2·5: running', 'ack(J2·5)']))
  expect(labels.join()).not.toMatch(/task \d/)
  // A trace has the names of the scenario file.
  expect(labelsIn()).toContain('run(task 1)')
})

test('large amounts have thousands separators', () => {
  expect(formatResourcesInWords({ cpus: 1, mem_gb: 1600 })).toBe('1 CPU, 1,600 GB')
})
