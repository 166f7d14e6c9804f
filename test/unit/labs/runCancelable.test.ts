import { expect, test } from 'vitest'
import { ExperimentCanceledError } from '../../../src/experiments/experiment.ts'
import { runCancelable } from '../../../src/labs/runCancelable.ts'

test('the work sees the cancellation, and may end with a cancellation error', async () => {
  const seen: boolean[] = []
  const cancel = runCancelable(async (isCanceled) => {
    seen.push(isCanceled())
    await Promise.resolve()
    seen.push(isCanceled())
    throw new ExperimentCanceledError()
  })
  cancel()
  await new Promise((resume) => setTimeout(resume))
  expect(seen).toEqual([false, true])
})
