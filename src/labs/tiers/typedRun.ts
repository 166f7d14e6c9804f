import type { WebTiersAction, WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useTypedLabRun, useTypedLabScenario } from '../../ui/hooks/useTypedLabRun.ts'

export type WebTiersRun = LoadedRun<WebTiersNodeState, WebTiersConfig, WebTiersAction>

export const useWebTiersRun = () => useTypedLabRun<WebTiersNodeState, WebTiersConfig, WebTiersAction>('tiers')
export const useWebTiersScenario = () => useTypedLabScenario<WebTiersConfig, WebTiersAction>('tiers')
