import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type WebTiersScenario = Scenario<WebTiersConfig>
export type WebTiersRun = LoadedRun<WebTiersNodeState, WebTiersConfig>

export const useWebTiersRun = () => useTypedLabRun<WebTiersNodeState, WebTiersConfig>('tiers')
export const useWebTiersScenario = () => useTypedLabScenario<WebTiersConfig>('tiers')
