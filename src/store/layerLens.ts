import type { Subprotocol } from '../engine/compose/protocolPart.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import type { PaneId } from './paneId.ts'
import type { LoadedRun } from './session/openRun.ts'

/**
 * Shows one layer of a run with the views of another lab. The session keeps the whole run, and all actions apply to the
 * whole run.
 */
export interface ProtocolLayerView {
  /** The layer's id in the URL. */
  readonly id: string
  readonly title: string
  /** The lab whose views draw the layer. */
  readonly lab: string
  readonly part: Subprotocol
  /** The panes of that lab to show, in addition to the invariants. */
  readonly panes: readonly PaneId[]
  /** Whether the timeline shows that lab's task bars instead of messages. */
  readonly hasBars: boolean
  /** The names of the run's properties that concern other layers. */
  readonly hidden: readonly string[]
  /** Returns the lenses of all layers, including this lens. */
  all(): readonly ProtocolLayerView[]
  /**
   * Converts the whole run to the form that the layer's lab expects. Always returns the same object for the same
   * `whole`.
   */
  project(whole: LoadedRun): LoadedRun
  /** Returns the actions available at one of the layer's nodes, expressed as actions of the whole run. */
  actionsAt(
    node: Address,
    whole: LoadedRun,
  ): readonly { readonly label: string; readonly action: ScenarioAction; readonly steps: number }[]
}
