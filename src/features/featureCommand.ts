import type { LoadedRun } from '../store/session/openRun.ts'

/**
 * A feature's keyboard shortcut, available only while a run is on screen. The shortcut must work before the feature's
 * components have loaded. So it is declared beside the feature's store, which loads earlier.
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
