import type { TiersConfig } from '../../../protocols/tiers/config.ts'
import type { TiersNodeState } from '../../../protocols/tiers/messages.ts'
import { type TypedLabRun, useTypedLabRun } from '../../../ui/hooks/useTypedLabRun.ts'

export type CurrentTiersRun = TypedLabRun<TiersNodeState, TiersConfig>

/** Returns the open run, or undefined if it is from another lab. */
export const useTiersRun = (): CurrentTiersRun | undefined => useTypedLabRun('tiers')
