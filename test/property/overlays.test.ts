/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { describeFailure } from './laws.ts'
import { overlayLaws } from './overlays.ts'

// There is no timeout, so a slow machine tries the same inputs.
describe('laws that hold for every overlay', { timeout: 0 }, () => {
  for (const law of overlayLaws) {
    test(law.title, async () => {
      const failure = await law.check(law.runs)
      expect(failure && describeFailure(failure)).toBeUndefined()
    })
  }
})
