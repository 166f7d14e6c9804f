import type { TiersConfig } from '../../../protocols/tiers/config.ts'
import type { TiersNodeState } from '../../../protocols/tiers/messages.ts'
import { type RunWithLabTypes, useTypedLabRun } from '../../../ui/hooks/useTypedLabRun.ts'

export type CurrentTiersRun = RunWithLabTypes<TiersNodeState, TiersConfig>

/** Returns the open run, or undefined if it is from another lab. */
export const useTiersRun = (): CurrentTiersRun | undefined => useTypedLabRun('tiers')
