import { expect, test } from 'vitest'
import { narratedTiersProtocol } from '../../../src/narration/tiers/protocol.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

test('verdicts are up to date after a step that only begins or completes an operation', () => {
  const recording = recorded(narratedTiersProtocol, publicScenario('tiers-stale'))
  for (const { index, verdicts } of recording.steps)
    expect(verdicts, `step ${index}`).toEqual(narratedTiersProtocol.suite.check(recording.frame(index)))
})
