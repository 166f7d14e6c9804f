import type { Scenario } from '../../../../../engine/scenario/scenario.ts'
import { getDhtDisplayName } from '../../../../../experiments/overlays/dhtAdapters.ts'
import type { DhtLookupRun } from '../../../../../page-models/overlays/compare/lookupComparison.ts'

/** Returns a scenario that runs the same lookup in the DHT's own lab, with the same routing tables and failed nodes. */
export function createLookupScenario({ name, from, key, testbed, workload }: DhtLookupRun, percent: number): Scenario {
  const failure = { do: 'failPart', percent, seed: workload.seed }
  const lookup = { do: 'lookup', from, key }
  return {
    ...testbed.adapter.scenario,
    title: `${getDhtDisplayName(name)}: node ${from} looks up key ${key}`,
    actions: percent > 0 ? [failure, lookup] : [lookup],
  }
}
