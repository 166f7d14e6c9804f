import type { ComponentType } from 'react'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { PaneId } from '../../store/paneId.ts'
/** The content of the side panel: Code, Invariants, a tab of State, or a feature's panel. */
export interface SidebarPane<Config = unknown, Action extends ScenarioAction = ScenarioAction> {
  readonly id: PaneId
  /** The tab's label, which should be one short word. */
  readonly label: string
  readonly Content: ComponentType
  /** Returns whether the pane is relevant to a scenario. By default, it is shown for every scenario. */
  appliesTo?(scenario: Scenario<Config, Action>): boolean
  /**
   * Whether the pane is open until the user closes it or opens another pane. With `besideFigure`, it stays closed on a
   * narrow screen, where it would cover the sentence.
   */
  readonly opensByDefault?: true | 'besideFigure'
  /** Whether presenter mode shows the pane beside the figure when the user has selected it. */
  readonly showsInPresenterMode?: true
}
