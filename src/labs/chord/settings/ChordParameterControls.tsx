import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { useRunWithoutCursor } from '../../../store/session/session.ts'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { DelayAndSeedFields } from '../../dht/DelayAndSeedFields.tsx'
import { SystemSettings } from '../../SystemSettings.tsx'
import { useChordScenario } from '../typedRun.ts'
import { ChordProtocolFields } from './ChordProtocolFields.tsx'
import { createRingSettings } from './ringSettings.ts'

/** The settings of a Chord scenario. Each change runs the scenario again. */
export function ChordParameterControls() {
  const scenario = useChordScenario()
  const run = useRunWithoutCursor()
  if (scenario === undefined || run === undefined) return null
  const system = createRingSettings(scenario, run.recording.addressesAt(0) as readonly DhtId[])
  return (
    <>
      <SystemSettings system={system} scenario={scenario} mainFields={['rule']} />
      <ChordProtocolFields config={scenario.config} />
      <SecondarySettings>
        <DelayAndSeedFields latency={scenario.network.latency_ms} />
      </SecondarySettings>
    </>
  )
}
