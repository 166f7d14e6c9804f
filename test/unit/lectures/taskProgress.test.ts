import { expect, test } from 'vitest'
import { describeUnsolvedAttempt, hasLastingProgress } from '../../../src/app/lecture/activity/LectureTaskPanel.tsx'

test.each([
  [true, true, true],
  [true, false, false],
  [false, true, false],
])('if goals stay met is %s and one is met is %s, progress is %s', (ever, met, isProgress) => {
  const task = { goals: ['a', 'b'].map((says) => ({ says, ever, check: [] })) }
  const verdicts = [
    { says: 'a', met },
    { says: 'b', met: false },
  ]
  expect(hasLastingProgress(task, verdicts)).toBe(isProgress)
  expect(describeUnsolvedAttempt(task, verdicts)).toContain(isProgress ? 'Continue' : 'does not meet')
})
