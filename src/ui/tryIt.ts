import type { LucideIcon } from 'lucide-react'
import type { TimelineLaneProvider } from '../scene/timeline/spaceTimeLayout.ts'
import type { LoadedRun } from '../store/session/openRun.ts'
/** Adapts the Try it list to a lab. */
export interface TryItTabOptions<Run = LoadedRun> {
  /** The menu item that crashes a node, if it is not called "Crash". */
  readonly crashLabel?: string
  /**
   * Set if the lab uses messages only internally, as the threads lab does. The list then does not offer to drop or
   * reorder messages.
   */
  readonly hasNoNetwork?: true
  /**
   * For each entry of the Try it list, the built-in scenario to open if the entry's feature does not work in the
   * current run.
   */
  readonly examples?: Readonly<Partial<Record<'disable', string>>>
  /** Returns how the Try it list opens the lab's job editor in this run, or why it cannot. */
  planJobEditor?(opened: Run): TryItActionOrUnavailableReason
}

/** The current run and the parts of its lab that the entries of the Try it list read. */
export interface TryItTabInputs {
  readonly opened: LoadedRun
  readonly views: TimelineLaneProvider & { readonly tryIt?: TryItTabOptions }
  readonly scenarios: readonly { readonly name: string }[]
}

/**
 * Either a function that starts a feature in this run, or the reason why the feature cannot start. Undefined if the lab
 * does not have the feature.
 */
export type TryItActionOrUnavailableReason = { start(): void } | { readonly obstacle: string } | undefined

/** A built-in scenario that an entry of the Try it list opens if it cannot be tried in the current run. */
export interface TryItExampleScenario {
  readonly lab: string
  readonly name: string
  readonly step?: number
  /** Tells the user that the entry leaves the current run. */
  readonly notice: string
}

/** An entry of the Try it list. */
export interface TryItEntryDefinition {
  readonly id: string
  readonly title: string
  readonly description: string
  readonly Icon: LucideIcon
  /** The scenario to open if the entry cannot be tried in the current run and the lab names no example for it. */
  readonly example?: TryItExampleScenario
  plan(context: TryItTabInputs): TryItActionOrUnavailableReason
}
