import { expect, test } from 'vitest'
import { narratedWebTiersProtocol } from '../../../src/narration/tiers/protocol.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

test('verdicts are up to date after a step that only begins or completes an operation', () => {
  const recording = recorded(narratedWebTiersProtocol, publicScenario('tiers-stale'))
  for (const { index, verdicts } of recording.steps)
    expect(verdicts, `step ${index}`).toEqual(narratedWebTiersProtocol.suite.check(recording.frame(index)))
})
