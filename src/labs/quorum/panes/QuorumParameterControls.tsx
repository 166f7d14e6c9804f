import type { ReactElement } from 'react'
import type { LatencyDistribution } from '../../../engine/network/latency.ts'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import type { QuorumConfig, QuorumScenario } from '../../../protocols/quorum/config.ts'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { SeedStepper } from '../../../ui/controls/SeedStepper.tsx'
import { LoadingBoundary } from '../../../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { useIsChangingSettings } from '../../../ui/page/useScreenToggles.ts'
import { editQuorumSizes } from '../actions/editSizes.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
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

const SIZE_TITLES = { n: 'Replicas of each key', w: 'Size of a write quorum', r: 'Size of a read quorum' } as const

/** Weighted voting fixes N, and a single leader has no W or R. */
function SizeSteppers({ config }: { config: QuorumConfig }) {
  const maxN = Math.max(MAX_REPLICAS_ON_SLIDER, config.nodes.length)
  return typedObjectKeys(SIZE_TITLES)
    .filter((size) => (size === 'n' ? !config.votes : config.scheme !== 'leader'))
    .map((size) => (
      <NumberStepper
        key={size}
        label={{ n: 'Replicas (N)', w: 'Write quorum (W)', r: 'Read quorum (R)' }[size]}
        title={SIZE_TITLES[size]}
        value={config[size]}
        min={1}
        max={size === 'n' ? maxN : totalReplicaVotes(config)}
        onChange={(to) => editQuorumSizes({ [size]: to })}
      />
    ))
}

/** The form has its own parsers, so it is loaded when Settings opens. */
const QuorumSystemSettings = lazyComponent(
  async () => (await import('./QuorumSystemSettings.tsx')).QuorumSystemSettings,
)

function SystemFields({ scenario }: { scenario: QuorumScenario }): ReactElement {
  return (
    <LoadingBoundary>
      <QuorumSystemSettings scenario={scenario} fallback={<SizeSteppers config={scenario.config} />} />
    </LoadingBoundary>
  )
}

/** Form fields for the parameters. A change reruns the scenario immediately. */
export function QuorumParameterControls({ hasSizes = true }) {
  const scenario = useQuorumScenario()
  // On a projector, the class must be able to read the sizes, and the lecturer only clicks.
  const isInWhatIfList = useIsChangingSettings()
  if (scenario === undefined) return null
  return (
    <>
      {hasSizes && (isInWhatIfList ? <SizeSteppers config={scenario.config} /> : <SystemFields scenario={scenario} />)}
      <QuorumPolicyFields config={scenario.config} />
      <SecondarySettings>
        <DelayStepper scenario={scenario} />
        <SeedStepper />
      </SecondarySettings>
    </>
  )
}

export const QuorumParametersWithoutSizes = () => <QuorumParameterControls hasSizes={false} />
