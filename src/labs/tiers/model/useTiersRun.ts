import type { TiersConfig } from '../../../protocols/tiers/config.ts'
import type { TiersState } from '../../../protocols/tiers/messages.ts'
import { type LabRun, useLabRun } from '../../../ui/hooks/useLabRun.ts'

export type OpenTiersRun = LabRun<TiersState, TiersConfig>

/** Returns the open run, or undefined if it is from another lab. */
export const useTiersRun = (): OpenTiersRun | undefined => useLabRun('tiers')
