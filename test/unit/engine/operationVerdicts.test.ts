import { expect, test } from 'vitest'
import { tiersProtocol } from '../../../src/protocols/tiers/protocol.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

test('verdicts are up to date after a step that only begins or completes an operation', () => {
  const recording = recorded(tiersProtocol, publicScenario('tiers-stale'))
  for (const { index, verdicts } of recording.steps)
    expect(verdicts, `step ${index}`).toEqual(tiersProtocol.suite.check(recording.frame(index)))
})
