import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import type { QuorumScenario } from '../typedRun.ts'
import { editQuorumConfig, editQuorumScenario, useQuorumScenario } from '../typedRun.ts'
import { QuorumPolicyFields } from './PolicyFields.tsx'

/** Edits the write delay if the scenario defines one, and otherwise the delay of all messages. */
function DelayStepper({ scenario: { config, network } }: { scenario: QuorumScenario }) {
  const writeDelay = config.legs.W
  const value = meanOf(writeDelay ?? network.latency_ms)
  if (value === undefined) return null
  const setMean = (mean: number) => {
    if (writeDelay === undefined)
      editQuorumScenario('the delay', (old) => ({
        ...old,
        network: { ...old.network, latency_ms: withMean(network.latency_ms, mean) },
      }))
    else
      editQuorumConfig('the delay', ({ legs }) => ({
        legs: { ...legs, W: withMean(writeDelay, mean) },
      }))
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
      min={1}
      max={1000}
      step={value >= 20 ? 10 : 1}
      onChange={setMean}
    />
  )
}

/** Returns the mean of a constant or exponential delay, or undefined for other distributions. */
function meanOf(latency: LatencyDistribution): number | undefined {
  if (typeof latency === 'number') return latency
  return latency.kind === 'exponential' ? latency.mean : undefined
}

function withMean(latency: LatencyDistribution, mean: number) {
  return typeof latency === 'number' ? mean : ({ kind: 'exponential', mean } as const)
}

/** Form fields for the parameters other than N, W and R. A change reruns the scenario immediately. */
export function QuorumParameters() {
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
