import { expect, test } from 'vitest'
import { clusterSystem } from '../../../src/problems/mesos/clusterSystem.ts'
import { passSystemToForm, readSystemFromForm } from '../../../src/problems/systemTexts.ts'
import { loadExercise } from '../../property/problems/typedValues.ts'

const drf = await loadExercise('mesos-drf')
const CLUSTER = { agents: 'S1 to S3: 8 CPU, 16 GB, 1 GPU', frameworks: 'A: 6 CPU, 4 GB, 1 GPU' }

test('the agents become the totals of DRF, and come back unchanged', () => {
  const typed = passSystemToForm(clusterSystem, drf, CLUSTER)
  expect(typed).toEqual({ cpus: '24', mem_gb: '48', gpus: '3', frameworks: CLUSTER.frameworks })
  expect(readSystemFromForm(clusterSystem, drf, typed, CLUSTER)).toEqual(CLUSTER)
})

test('other totals give one agent with those totals', () => {
  const typed = { cpus: '24', mem_gb: '36', gpus: '0', frameworks: 'A: 6 CPU, 4 GB' }
  expect(readSystemFromForm(clusterSystem, drf, typed, CLUSTER).agents).toBe('S1: 24 CPU, 36 GB')
})
