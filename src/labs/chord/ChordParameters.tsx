import { use } from 'react'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { useSession } from '../../store/session.ts'
import { CompareSideContext } from '../../store/versus/side.ts'
import { RunFields } from '../dht/RunFields.tsx'
import { BitsStepper } from './BitsStepper.tsx'
import { ProtocolFields } from './ProtocolFields.tsx'

/** The settings of a Chord scenario. Each change runs the scenario again. */
export function ChordParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  // The comparison page has no quick settings, where m is normally set, so show the stepper here.
  const isCompared = use(CompareSideContext) !== undefined
  if (scenario === undefined) return null
  return (
    <>
      {isCompared && <BitsStepper scenario={scenario} />}
      <ProtocolFields config={scenario.config as ChordConfig} />
      <RunFields latency={scenario.network.latency_ms} />
    </>
  )
}
