import type { ComponentType } from 'react'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { PaneId } from '../../store/paneId.ts'
/** One section of the sidebar. */
export interface SidebarPane<Config = unknown> {
  readonly id: PaneId
  /** The tab's label, which should be one short word. */
  readonly label: string
  readonly Content: ComponentType
  /** Returns whether the pane is relevant to a scenario. By default, it is shown for every scenario. */
  appliesTo?(scenario: Scenario<Config>): boolean
  /**
   * Decides how the pane is sized. A `code` pane fills the remaining height, and a `state` pane keeps its own height.
   * Presenter mode shows the code only on request.
   */
  readonly kind: 'code' | 'state'
  /** If set, the pane appears only on narrow screens. On wide screens, the figure already shows the same content. */
  readonly onlyNarrow?: true
  /** On a wide screen, all tabbed panes share one area of the sidebar, which shows one of them at a time. */
  readonly tabbed?: true
  /**
   * If set, the row of tabs starts out hidden. A single button with this label is shown instead, until the user chooses
   * a pane.
   */
  readonly collapsedLabel?: string
  /** Whether presenter mode shows the pane beside the figure when the user has selected it. */
  readonly showsInPresenterMode?: true
}
