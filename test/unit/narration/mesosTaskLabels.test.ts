import { expect, test } from 'vitest'
import { abbreviateFrameworkName, formatMesosTask, formatMesosTasks } from '../../../src/narration/mesos/taskLabels.ts'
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

test('large amounts have thousands separators', () => {
  expect(formatResourcesInWords({ cpus: 1, mem_gb: 1600 })).toBe('1 CPU, 1,600 GB')
})
