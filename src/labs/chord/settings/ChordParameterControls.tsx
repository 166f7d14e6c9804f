import { use } from 'react'
import { ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { DelayAndSeedFields } from '../../dht/DelayAndSeedFields.tsx'
import { useChordScenario } from '../typedRun.ts'
import { ChordProtocolFields } from './ChordProtocolFields.tsx'
import { IdentifierBitsStepper } from './IdentifierBitsStepper.tsx'

/** The settings of a Chord scenario. Each change runs the scenario again. */
export function ChordParameterControls() {
  const scenario = useChordScenario()
  // The number of identifier bits, m, is normally set at the top of the sidebar. The page that compares two runs lacks
  // that control, so show the control here.
  const isCompared = use(ComparedRunLetterContext) !== undefined
  if (scenario === undefined) return null
  return (
    <>
      {isCompared && <IdentifierBitsStepper scenario={scenario} />}
      <ChordProtocolFields config={scenario.config} />
      <DelayAndSeedFields latency={scenario.network.latency_ms} />
    </>
  )
}
