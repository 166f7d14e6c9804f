import { use } from 'react'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { ComparedRunNameContext } from '../../../store/compareSide.ts'
import { useSession } from '../../../store/session/session.ts'
import { DelayAndSeedFields } from '../../dht/DelayAndSeedFields.tsx'
import { ChordProtocolFields } from './ChordProtocolFields.tsx'
import { IdentifierBitsStepper } from './IdentifierBitsStepper.tsx'

/** The settings of a Chord scenario. Each change runs the scenario again. */
export function ChordParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  // The number of identifier bits, m, is normally set in the quick settings. The comparison page has no quick settings,
  // so show the control here.
  const isCompared = use(ComparedRunNameContext) !== undefined
  if (scenario === undefined) return null
  return (
    <>
      {isCompared && <IdentifierBitsStepper scenario={scenario} />}
      <ChordProtocolFields config={scenario.config as ChordConfig} />
      <DelayAndSeedFields latency={scenario.network.latency_ms} />
    </>
  )
}
