import type { Subprotocol } from '../engine/compose/protocolPart.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import type { PaneId } from './paneId.ts'
import type { LoadedRun } from './session/openRun.ts'

/**
 * A view of one system (a layer, such as HDFS) in a run that combines several systems. The layer is drawn with the
 * components of that system's own lab. Only the display changes: actions still apply to the whole run.
 */
export interface StackLayerView {
  /** The layer's id in the URL. */
  readonly id: string
  readonly title: string
  /** The lab whose views draw the layer. */
  readonly lab: string
  readonly part: Subprotocol
  /** The sidebar panes of the layer's lab to show, in addition to the invariants. */
  readonly panes: readonly PaneId[]
  /** The names of the invariants to hide, because they are about other layers. */
  readonly hidden: readonly string[]
  /** Returns the views of all layers of the run, including this one. */
  all(): readonly StackLayerView[]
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
