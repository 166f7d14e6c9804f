import { expect, test } from 'vitest'
import { getActiveFrameworkStyles, getFrameworkColors } from '../../../../src/labs/mesos/model/frameworkStyle.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

test('five frameworks have five colors, because small cells show no pattern', () => {
  const frameworks = ['A', 'B', 'F3', 'F4', 'F5'].map((name) => ({ name, tasks: [] }))
  const styles = getActiveFrameworkStyles(changeLesson('mesos-drf', { config: { frameworks } }).run.end)
  expect(new Set([...styles.values()].map((style) => getFrameworkColors(style).line)).size).toBe(5)
})
