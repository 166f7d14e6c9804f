import { expect, test } from 'vitest'
import { applyTaskSolution, withTaskSettings } from '../../../src/engine/lecture/task.ts'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { checkTaskInRun } from '../../../src/page-models/checkTask.ts'
import { publicScenario } from '../../support/scenarios.ts'

test('a setting changes a field, or a field of the list item that its path names', () => {
  const config = {
    n: 1,
    frameworks: [
      { name: 'A', wait_s: 1 },
      { name: 'B', wait_s: 1 },
    ],
  }
  expect(withTaskSettings(config, { n: 2, 'frameworks.B.wait_s': 8 })).toEqual({
    n: 2,
    frameworks: [
      { name: 'A', wait_s: 1 },
      { name: 'B', wait_s: 8 },
    ],
  })
  expect(config.frameworks[1].wait_s).toBe(1)
})

test.each([
  ['frameworks.Hadoop.wait_s', true],
  ['frameworks.Unknown.wait_s', false],
  ['frameworks.Hadoop.unknown', false],
])('a solution that sets %s is valid: %s', (path, isValid) => {
  const solution = { config: { [path]: 8 } }
  expect(applyTaskSolution(publicScenario('mesos-two-frameworks'), solution, 0, scenarioFormats).ok).toBe(isValid)
})

test('the check of a task reports a value that its setting cannot take', () => {
  const settings = [{ name: 'frameworks.Hadoop.wait_s', label: 'Wait', values: [1, -1] }]
  expect(checkTaskInRun({ settings }, publicScenario('mesos-two-frameworks'), 0)).toContain('wait_s: expected')
})
