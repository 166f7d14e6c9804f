import { isNodeUp, type World } from '../../engine/kernel/world.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { findByName } from '../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import { type MapReduceScenario, workerConfigsOf } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'

/** Returns the scenario with the workers that are up in the frame. An added worker is like the last configured one. */
export function withWorkersOfFrame(scenario: Scenario, frame: World): Scenario {
  const { config } = scenario as MapReduceScenario
  const configured = workerConfigsOf(config)
  const workers = mapReduceClusterOf(frame as World<MapReduceState>)
    .workers.filter(({ name }) => isNodeUp(frame, name))
    .map(({ name, state: { rack } }) => findByName(configured, name) ?? { ...configured.at(-1), name, rack, speed: 1 })
  return { ...scenario, config: { ...config, workers } }
}
