import type { Frame } from '../../../engine/record/frame.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { TiersConfig } from '../../../protocols/tiers/config.ts'
import type { TiersState } from '../../../protocols/tiers/messages.ts'
import { useSession } from '../../../store/session/session.ts'

export interface OpenTiersRun {
  readonly scenario: Scenario
  readonly config: TiersConfig
  readonly frame: Frame<TiersState>
}

/** Returns the open run, or undefined if it is from another lab. */
export function useTiersRun(): OpenTiersRun | undefined {
  const opened = useSession((session) => session.opened)
  if (opened?.scenario.lab !== 'tiers') return undefined
  return {
    scenario: opened.scenario,
    config: opened.scenario.config as TiersConfig,
    frame: opened.frame as Frame<TiersState>,
  }
}
