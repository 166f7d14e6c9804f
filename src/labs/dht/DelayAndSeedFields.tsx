import type { LatencyDistribution } from '../../engine/network/latency.ts'
import { editScenario } from '../../store/session/editScenario.ts'
import { NumberStepper } from '../../ui/controls/NumberStepper.tsx'
import { SeedStepper } from '../../ui/controls/SeedStepper.tsx'

/** Controls for the settings that do not belong to the protocol: message delay and random seed. */
export function DelayAndSeedFields({ latency }: { latency: LatencyDistribution }) {
  return (
    <>
      {typeof latency === 'number' && (
        <NumberStepper
          label="Delay (ms)"
          title="One-way delay of every message"
          value={latency}
          min={0}
          max={1000}
          step={5}
          onChange={(delay) =>
            editScenario('delay', (old) => ({ ...old, network: { ...old.network, latency_ms: delay } }))
          }
        />
      )}
      <SeedStepper />
    </>
  )
}
