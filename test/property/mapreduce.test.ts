/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { describeFailure } from './laws.ts'
import { mapReduceLaws } from './mapreduce.ts'

// There is no timeout, so a slow machine tries the same inputs.
describe('laws that hold for every job', { timeout: 0 }, () => {
  describe.each(mapReduceLaws.map((law) => [law.title, law]))('%s', (_, law) => {
    const expectHolds = async (runs: number) => {
      const failure = await law.check(runs)
      expect(failure && describeFailure(failure)).toBeUndefined()
    }
    test('a tenth of the inputs', () => expectHolds(Math.ceil(law.runs / 10)))
    test('all inputs', () => expectHolds(law.runs))
  })
})
