import { expect, test } from 'vitest'
import { describeFailure } from './laws.ts'
import { tiersLaws } from './tiers.ts'

test.for(tiersLaws)('$title', { timeout: 0 }, async ({ check, runs }) => {
  const failure = await check(runs)
  expect(failure && describeFailure(failure)).toBeUndefined()
})
