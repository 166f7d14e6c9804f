import type { LoadedRun } from '../store/session/openRun.ts'

/**
 * A feature's keyboard shortcut, available only while a run is on screen. A shortcut must exist before the rest of the
 * feature's code has loaded. It is therefore declared in the feature's store, not in its `RunPageFeature`.
 */
export interface FeatureCommand {
  readonly id: string
  readonly title: string
  readonly group: 'steps' | 'actions' | 'view'
  readonly keys: readonly string[]
  readonly keywords?: string
  run(): void
  enabled?(opened: LoadedRun): boolean
}
