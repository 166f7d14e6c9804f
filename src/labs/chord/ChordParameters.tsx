import type { ChordConfig } from '../../protocols/chord/config.ts'
import { withBits } from '../../protocols/dht/names.ts'
import { editScenario } from '../../store/editScenario.ts'
import { useSession } from '../../store/session.ts'
import { ParameterBar } from '../../ui/ParameterBar.tsx'
import { Stepper } from '../../ui/Stepper.tsx'
import { fewestBits } from '../dht/fewestBits.ts'
import { RunFields } from '../dht/RunFields.tsx'
import { ProtocolFields } from './ProtocolFields.tsx'

/** The parameters of a Chord scenario; each change runs it again at once. */
export function ChordParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  if (scenario === undefined) return null
  const config = scenario.config as ChordConfig
  const { latency_ms } = scenario.network
  return (
    <ParameterBar
      label="Protocol"
      title="Protocol settings: version, routing, successor list and replicas"
      run={<RunFields latency={latency_ms} />}
      protocol={<ProtocolFields config={config} />}
    >
      <Stepper
        label="m"
        title="Number of bits in an identifier. Identifiers range from 0 to 2^m − 1."
        value={config.bits}
        min={fewestBits(scenario)}
        max={32}
        onChange={(bits) => editScenario('m', (old) => withBits(old, bits))}
      />
    </ParameterBar>
  )
}
