import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { MEMORY, type Memory, type ThreadsState } from './state.ts'
import { Survey } from './survey.ts'

/** Skips a `run` action for a thread that is blocked or finished. See `Protocol.skipsAction`. */
export function skipsAction(action: ScenarioAction, world: World<ThreadsState>): boolean | undefined {
  if (action.do !== 'run' && action.do !== 'chance') return undefined
  // When the user schedules the threads, the scenario's schedule is replaced on purpose, so its actions do not count as
  // skipped.
  if (action.at_step === undefined && (world.state(MEMORY) as Memory).isTakenOver) return false
  return action.do === 'run' && !new Survey(world).ready.includes(String(action.node)) ? true : undefined
}
