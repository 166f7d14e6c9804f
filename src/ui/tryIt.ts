import type { SharedLabViews } from '../scene/sharedLabViews.ts'
import type { LoadedRun } from '../store/session/openRun.ts'
/** Adapts the shared entries of the More menu to a lab. */
export interface TryItTabOptions {
  /** The item of a node's menu that crashes it. Set it only if the lab's action bar cannot crash a node. */
  readonly crashLabel?: string
  /**
   * Set if the lab uses messages only internally, as the threads lab does. The list then does not offer to drop or
   * reorder messages.
   */
  readonly hasNoNetwork?: true
  /**
   * For each entry of the More menu, the built-in scenario to open if the entry's feature does not work in the
   * current run.
   */
  readonly examples?: Readonly<Partial<Record<'disable', string>>>
}

/** The current run and the parts of its lab that the entries of the More menu read. */
export interface TryItTabInputs {
  readonly opened: LoadedRun
  readonly views: SharedLabViews & { readonly tryIt?: TryItTabOptions }
}

/**
 * Either a function that starts a feature in this run, or the reason why the feature cannot start. Undefined if the lab
 * does not have the feature.
 */
export type TryItActionOrUnavailableReason = { start(): void } | { readonly obstacle: string } | undefined

/** A built-in scenario that an entry of the More menu opens if it cannot be tried in the current run. */
export interface TryItExampleScenario {
  readonly lab: string
  readonly name: string
  readonly step?: number
  /** Tells the user that the entry leaves the current run. */
  readonly notice: string
}

/** An entry of the More menu. */
export interface TryItEntryDefinition {
  readonly id: string
  readonly title: string
  readonly description: string
  /** An entry that changes the run is in the More menu itself. The others are in its submenu Tools. */
  readonly changesRun?: true
  /** The scenario to open if the entry cannot be tried in the current run and the lab names no example for it. */
  readonly example?: TryItExampleScenario
  plan(context: TryItTabInputs): TryItActionOrUnavailableReason
}
