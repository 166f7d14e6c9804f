import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { createRecord } from '../../../engine/text/collections.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { useSession } from '../../../store/session/session.ts'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'

const DELAYS: Readonly<Record<string, LatencyDistribution>> = {
  '10 ms': 10,
  '50 ms': 50,
  'Random, 5 to 15 ms': { kind: 'uniform', min: 5, max: 15 },
  'Random, 1 to 100 ms': { kind: 'uniform', min: 1, max: 100 },
}

const editNetwork = (parameter: string, change: Partial<Scenario['network']>) =>
  editScenario(parameter, (old) => ({ ...old, network: { ...old.network, ...change } }))

/** Form fields for the network and the seed. A user's protocol has no other parameters, because its code sets them. */
export function CustomProtocolNetworkFields() {
  const scenario = useSession(({ opened }) => opened?.scenario)
  if (scenario?.lab !== 'custom') return null
  const { latency_ms, fifo } = scenario.network
  const preset = Object.keys(DELAYS).find((name) => haveSameJsonText(DELAYS[name], latency_ms))
  const delay = preset ?? (typeof latency_ms === 'number' ? `${latency_ms} ms` : 'As in the scenario')
  return (
    <>
      <LabeledSelect
        label="Message delay"
        options={createRecord([delay, ...Object.keys(DELAYS)], (name) => name)}
        value={delay}
        onChange={(name) => editNetwork('the message delay', { latency_ms: DELAYS[name] ?? latency_ms })}
      />
      <LabeledSelect
        label="FIFO channels"
        options={{ off: 'Off: messages can overtake', on: 'On: in sending order' }}
        value={fifo ? 'on' : 'off'}
        onChange={(value) => editNetwork('FIFO channels', { fifo: value === 'on' })}
      />
      <SeedStepper />
    </>
  )
}
