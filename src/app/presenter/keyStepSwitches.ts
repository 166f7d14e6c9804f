import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { LabViews } from '../../labs/lab.ts'
import { TABLE_VIEW_LAYER } from '../../ui/stage/ViewMenu.tsx'

/** A part of the screen that a key step's `show` can switch on or off. */
export interface KeyStepSwitch {
  /** The key in `show`. */
  readonly name: string
  readonly label: string
  /** Whether the part is visible if `show` does not mention it. */
  readonly on: boolean
}

/** Lists the entries of `show` that have an effect on a scenario. */
export function listKeyStepSwitches(views: LabViews, scenario: Scenario): readonly KeyStepSwitch[] {
  const hasCode = views.panes.some(({ id, appliesTo }) => id === 'Code' && (appliesTo?.(scenario) ?? true))
  return [
    ...(hasCode ? [{ name: 'pseudocode', label: 'Pseudocode', on: false }] : []),
    ...(views.listLayers?.(scenario) ?? []),
    TABLE_VIEW_LAYER,
  ]
}
