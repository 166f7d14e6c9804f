import { isNodeUp } from '../../../engine/kernel/world.ts'
import { ScenarioRun } from '../../../engine/run/run.ts'
import { findUserPlacement, type UserPlacement } from '../../../narration/mapreduce/placement/userPlacement.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import { MAPREDUCE_MASTER, type MapReduceMasterState } from '../../../protocols/mapreduce/state.ts'

export interface MapTaskOnWorker {
  readonly task: number
  readonly worker: string
  readonly after_actions?: number
}

/** The user's latest choice comes last, because the conclusion is about that choice. */
export function withMapTaskOnWorker(scenario: MapReduceScenario, choice: MapTaskOnWorker): MapReduceScenario {
  const others = scenario.config.map_workers?.filter(({ task }) => task !== choice.task) ?? []
  return { ...scenario, config: { ...scenario.config, map_workers: [...others, choice] } }
}

/** A drag must stay smooth, so a trial gives up after this many steps. */
export const MAX_TRIAL_STEPS = 20_000

export interface PlacementTrial {
  readonly placement: UserPlacement
  /** The step in which the master assigns the task. */
  readonly step: number
}

/** Runs the scenario with the choice until the task starts. Returns undefined if it does not start on that worker. */
export function tryMapTaskOnWorker(scenario: MapReduceScenario, choice: MapTaskOnWorker): PlacementTrial | undefined {
  const run = new ScenarioRun(mapReduceProtocol, withMapTaskOnWorker(scenario, choice))
  while (run.kernel.steps < MAX_TRIAL_STEPS && run.step()) {
    const { job } = run.kernel.state(MAPREDUCE_MASTER) as MapReduceMasterState
    if (!job?.maps[choice.task]?.attempts.length) continue
    if (!isNodeUp(run.kernel, choice.worker)) return undefined
    const placement = findUserPlacement(run.kernel, job, choice.task)
    return placement && { placement, step: run.kernel.steps }
  }
  return undefined
}
