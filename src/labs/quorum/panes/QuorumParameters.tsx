import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { useSession } from '../../../store/session/session.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { QuorumPolicyFields } from './PolicyFields.tsx'

/** Edits the write delay if the scenario defines one, and otherwise the delay of all messages. */
function DelayStepper({ scenario: { config, network } }: { scenario: Scenario }) {
  const writeDelay = (config as QuorumConfig).legs.W
  const value = meanOf(writeDelay ?? network.latency_ms)
  if (value === undefined) return null
  const setMean = (mean: number) => {
    if (writeDelay === undefined)
      editScenario('the delay', (old) => ({
        ...old,
        network: { ...old.network, latency_ms: withMean(network.latency_ms, mean) },
      }))
    else
      editScenarioConfig<QuorumConfig>('the delay', ({ legs }) => ({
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
  const scenario = useSession((session) => session.opened?.scenario)
  if (scenario === undefined) return null
  return (
    <>
      <QuorumPolicyFields config={scenario.config as QuorumConfig} />
      <DelayStepper scenario={scenario} />
      <SeedStepper />
    </>
  )
}
