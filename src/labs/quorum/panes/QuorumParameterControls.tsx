import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import type { QuorumScenario } from '../typedRun.ts'
import { editQuorumConfig, editQuorumScenario, useQuorumScenario } from '../typedRun.ts'
import { QuorumPolicyFields } from './PolicyFields.tsx'

/** Edits the write delay if the scenario defines one, and otherwise the delay of all messages. */
function DelayStepper({ scenario: { config, network } }: { scenario: QuorumScenario }) {
  const writeDelay = config.legs.W
  const delay = writeDelay ?? network.latency_ms
  // The stepper supports only constant and exponential delays.
  if (typeof delay !== 'number' && delay.kind !== 'exponential') return null
  const value = typeof delay === 'number' ? delay : delay.mean
  const setMean = (mean: number) => {
    const changed: LatencyDistribution = typeof delay === 'number' ? mean : { kind: 'exponential', mean }
    if (writeDelay === undefined)
      editQuorumScenario('the delay', (old) => ({ ...old, network: { ...old.network, latency_ms: changed } }))
    else editQuorumConfig('the delay', ({ legs }) => ({ legs: { ...legs, W: changed } }))
  }
  const [label, subject] =
    writeDelay === undefined
      ? ['Mean delay (ms)', 'every message']
      : ['Write delay (ms)', 'a write request from the client to a replica']
  return (
    <NumberStepper
      label={label}
      title={`Mean one-way delay of ${subject}`}
      value={value}
      max={1000}
      step={value >= 20 ? 10 : 1}
      onChange={setMean}
    />
  )
}

/** Form fields for the parameters other than N, W and R. A change reruns the scenario immediately. */
export function QuorumParameterControls() {
  const scenario = useQuorumScenario()
  if (scenario === undefined) return null
  return (
    <>
      <QuorumPolicyFields config={scenario.config} />
      <DelayStepper scenario={scenario} />
      <SeedStepper />
    </>
  )
}
