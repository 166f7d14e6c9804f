import { expect, test } from 'vitest'
import { chooseKeyStepsOfJobChain } from '../../../../src/narration/mapreduce/chainKeySteps.ts'

const KINDS = ['mapsDone', 'shuffleDone', 'reduceDone', 'chainedJobDone']
const milestonesOf = (jobs: number) =>
  Array.from({ length: jobs * 4 }, (_, i) => ({ kind: KINDS[i % 4], id: '', label: '', step: i + 1 }))
const stepsOf = (jobs: number) => chooseKeyStepsOfJobChain(milestonesOf(jobs))?.map(({ step }) => step)

test('the automatic key steps of a chain cover every job, with fewer phases in a longer chain', () => {
  expect(stepsOf(0)).toBeUndefined()
  expect(stepsOf(2)).toEqual([1, 2, 4, 5, 6, 8])
  expect(stepsOf(3)).toEqual([1, 4, 5, 8, 9, 12])
  expect(stepsOf(10)).toEqual([8, 16, 24, 32, 40])
})
