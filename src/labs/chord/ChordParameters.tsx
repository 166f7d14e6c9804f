import { use } from 'react'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { useSession } from '../../store/session.ts'
import { OnSide } from '../../store/versus/side.ts'
import { RunFields } from '../dht/RunFields.tsx'
import { BitsStepper } from './BitsStepper.tsx'
import { ProtocolFields } from './ProtocolFields.tsx'

/** The parameters of a Chord scenario. Each change runs the scenario again. */
export function ChordParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  // A compared run has no quick settings, which is where m is otherwise set.
  const isCompared = use(OnSide) !== undefined
  if (scenario === undefined) return null
  return (
    <>
      {isCompared && <BitsStepper scenario={scenario} />}
      <ProtocolFields config={scenario.config as ChordConfig} />
      <RunFields latency={scenario.network.latency_ms} />
    </>
  )
}
