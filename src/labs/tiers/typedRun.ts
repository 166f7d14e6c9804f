import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { TiersConfig } from '../../protocols/tiers/config.ts'
import type { TiersNodeState } from '../../protocols/tiers/messages.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type TiersScenario = Scenario<TiersConfig>
export type TiersRun = LoadedRun<TiersNodeState, TiersConfig>

export const useTiersRun = () => useTypedLabRun<TiersNodeState, TiersConfig>('tiers')
export const useTiersScenario = () => useTypedLabScenario<TiersConfig>('tiers')
