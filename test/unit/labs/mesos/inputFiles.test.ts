import { expect, test } from 'vitest'
import { getAgentInputFiles } from '../../../../src/labs/mesos/layout/nodeShapes.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

test.each([
  ['mesos-place-tasks', { S1: 'H1, H2 input', S2: 'H1, H3 input', S3: 'H2, H3 input' }],
  ['mesos-blue-file', { S2: 'blue file', S3: 'blue file' }],
])('in %s, each agent names the job or the tasks whose input it stores', (name, files) => {
  expect(Object.fromEntries(getAgentInputFiles(changeLesson(name).run.end))).toEqual(files)
})
