import type { LoadedRun } from '../store/session/openRun.ts'

/**
 * A feature's keyboard shortcut, available only while a run is on screen. Commands are part of the first load, so they
 * are declared in the feature's store and not in its `RunPageFeature`.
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
