import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { ThreadsSnapshot } from './snapshot.ts'
import { SHARED_MEMORY_ADDRESS, type SharedMemoryState, type ThreadsNodeState } from './state.ts'

/** Skips a `run` action for a thread that is blocked or finished. See `Protocol.skipsThreadsAction`. */
export function skipsThreadsAction(action: ScenarioAction, world: World<ThreadsNodeState>): boolean | undefined {
  if (action.do !== 'run' && action.do !== 'chance') return undefined
  // When the user schedules the threads, the scenario's schedule is replaced on purpose, so its actions do not count as
  // skipped.
  if (action.at_step === undefined && (world.state(SHARED_MEMORY_ADDRESS) as SharedMemoryState).isTakenOver)
    return false
  return action.do === 'run' && !new ThreadsSnapshot(world).ready.includes(String(action.node)) ? true : undefined
}
