import { Recorder } from '../../../../engine/record/recorder.ts'
import { SCENARIO_SCHEMA_VERSION } from '../../../../engine/scenario/scenario.ts'
import { formatCount } from '../../../../engine/text/plural.ts'
import { DATA_CENTER_NETWORK } from '../../../../experiments/tiers/loadTest.ts'
import { narratedWebTiersProtocol } from '../../../../narration/tiers/protocol.ts'
import type { WebTiersScenario } from '../../../../protocols/tiers/config.ts'
import { createWebTiersConfig, type WebTiersConfig } from '../../../../protocols/tiers/config.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../../protocols/tiers/latencies.ts'
import { integersFromOneTo } from '../../../../protocols/tiers/names.ts'
import { buildWebTiersViewModel } from '../../model/tiersViewModel.ts'

export const SLOW_REPLY_PROBABILITY = 0.01

const SAMPLE_SIZE = 20

/**
 * The seed of the first sample request. In a sample of only 20, the fraction of slow requests can be far from the true
 * probability. This seed was chosen because its sample is close to the true probability at every fan-out.
 */
const FIRST_SEED = 59

/** One simulated request. Times are measured from the moment when the user sent it. */
export interface SampledRequest {
  /** The request's position in the sample, starting at 1. */
  readonly number: number
  /** The scenario that reproduces exactly this request. */
  readonly scenario: WebTiersScenario
  readonly replies_ms: readonly number[]
  readonly slowest_ms: number
  readonly isSlow: boolean
}

export const isSlowReply = (reply_ms: number): boolean => reply_ms >= SLOW_REPLY_THRESHOLD_ms

/** Simulates requests that each need a reply from `fanOut` servers. The requests differ only in their seed. */
export function simulateSampleRequests(fanOut: number): SampledRequest[] {
  const config = createWebTiersConfig({ fanOut, shards: fanOut, replicas: 1, keys: 1, slow: SLOW_REPLY_PROBABILITY })
  return integersFromOneTo(SAMPLE_SIZE).map((number) => {
    const scenario = scenarioOf(config, number)
    const recorder = new Recorder(narratedWebTiersProtocol, scenario)
    while (!recorder.advance(1000));
    const { recording } = recorder
    const replies_ms = buildWebTiersViewModel(recording.frame(recording.length), config).waits.map(({ to_ms }) => to_ms)
    const slowest_ms = Math.max(...replies_ms)
    return { number, scenario, replies_ms, slowest_ms, isSlow: isSlowReply(slowest_ms) }
  })
}

/** Returns the first slow request, or the first request if none is slow. */
export const pickExampleRequest = (requests: readonly SampledRequest[]): SampledRequest =>
  (requests.find(({ isSlow }) => isSlow) ?? requests[0]) as SampledRequest

function scenarioOf(config: WebTiersConfig, number: number): WebTiersScenario {
  const servers = formatCount(config.fanOut, 'server')
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'tiers',
    title: `Request ${number} to ${servers}`,
    summary: `A user requests a page that needs ${servers}. Each server stores one shard (one part of the data).`,
    seed: FIRST_SEED + number - 1,
    network: DATA_CENTER_NETWORK,
    config,
    actions: [{ do: 'request', user: 'u2', key: 1 }],
    expect: [],
  }
}
