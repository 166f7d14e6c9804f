/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { describeFailure, laws } from './laws.ts'

// There is no timeout, so a slow machine tries the same inputs.
describe('laws that hold for every scenario', { timeout: 0 }, () => {
  for (const law of laws) {
    test(law.title, async () => {
      const failure = await law.check(law.runs)
      expect(failure && describeFailure(failure)).toBeUndefined()
    })
  }
})
