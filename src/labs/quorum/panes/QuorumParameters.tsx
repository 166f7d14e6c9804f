import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { useSession } from '../../../store/session/session.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { QuorumPolicyFields } from './PolicyFields.tsx'

/**
 * The delay that the stepper edits: the write delay if the scenario defines one, and otherwise the delay of all
 * messages.
 */
interface Delay {
  readonly label: string
  readonly title: string
  readonly value: number
  with(scenario: Scenario, value: number): Scenario
}

function delayOf({ config, network }: Scenario): Delay | undefined {
  const { W } = (config as QuorumConfig).legs
  if (W !== undefined) {
    const value = meanOf(W)
    return value === undefined
      ? undefined
      : {
          label: 'Write delay (ms)',
          title: 'Mean one-way delay of a write request from the client to a replica',
          value,
          with: (scenario, mean) => {
            const old = scenario.config as QuorumConfig
            return { ...scenario, config: { ...old, legs: { ...old.legs, W: withMean(W, mean) } } }
          },
        }
  }
  const value = meanOf(network.latency_ms)
  return value === undefined
    ? undefined
    : {
        label: 'Mean delay (ms)',
        title: 'Mean one-way delay of every message',
        value,
        with: (scenario, mean) => ({
          ...scenario,
          network: { ...scenario.network, latency_ms: withMean(network.latency_ms, mean) },
        }),
      }
}

/** Returns the mean of a constant or exponential delay, or undefined for other distributions. */
function meanOf(latency: LatencyDistribution): number | undefined {
  if (typeof latency === 'number') return latency
  return latency.kind === 'exponential' ? latency.mean : undefined
}

function withMean(latency: LatencyDistribution, mean: number): LatencyDistribution {
  return typeof latency === 'number' ? mean : { kind: 'exponential', mean }
}

/** Form fields for the parameters other than N, W and R. A change reruns the scenario immediately. */
export function QuorumParameters() {
  const scenario = useSession((session) => session.opened?.scenario)
  if (scenario === undefined) return null
  const delay = delayOf(scenario)
  const config = scenario.config as QuorumConfig
  return (
    <>
      <QuorumPolicyFields config={config} />
      {delay && (
        <NumberStepper
          label={delay.label}
          title={delay.title}
          value={delay.value}
          min={1}
          max={1000}
          step={delay.value >= 20 ? 10 : 1}
          onChange={(value) => editScenario('the delay', (old) => delay.with(old, value))}
        />
      )}
      <SeedStepper />
    </>
  )
}
