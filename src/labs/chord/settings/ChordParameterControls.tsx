import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { DelayAndSeedFields } from '../../dht/DelayAndSeedFields.tsx'
import { useChordScenario } from '../typedRun.ts'
import { ChordProtocolFields } from './ChordProtocolFields.tsx'
import { IdentifierBitsStepper } from './IdentifierBitsStepper.tsx'

/** The settings of a Chord scenario. Each change runs the scenario again. */
export function ChordParameterControls() {
  const scenario = useChordScenario()
  if (scenario === undefined) return null
  return (
    <>
      <ChordProtocolFields config={scenario.config} />
      <SecondarySettings>
        <DelayAndSeedFields latency={scenario.network.latency_ms} />
      </SecondarySettings>
    </>
  )
}

/** For a page without `RingNodesAndBitsForm`, which normally sets the number of identifier bits. */
export function ChordBitsControl() {
  const scenario = useChordScenario()
  return scenario && <IdentifierBitsStepper scenario={scenario} />
}
