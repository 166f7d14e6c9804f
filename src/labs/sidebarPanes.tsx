import type { ComponentType } from 'react'
import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import { InvariantsPane } from '../ui/invariants/InvariantsPane.tsx'
import { CodePane } from '../ui/panes/CodePane.tsx'
import type { SidebarPane } from '../ui/panes/sidebarPane.ts'

type PaneOptions<Config, Action extends ScenarioAction = ScenarioAction> = Partial<
  Omit<SidebarPane<Config, Action>, 'id' | 'Content'>
>

/** Creates a sidebar pane. The label defaults to the id. */
export function createSidebarPane<Config, Action extends ScenarioAction = ScenarioAction>(
  id: SidebarPane['id'],
  Content: ComponentType,
  options?: PaneOptions<Config, Action>,
): SidebarPane<Config, Action> {
  return { id, label: id, Content, ...options }
}

export function createCodePane<Config, Action extends ScenarioAction = ScenarioAction>(
  Content: ComponentType = CodePane,
  options?: PaneOptions<Config, Action>,
): SidebarPane<Config, Action> {
  return createSidebarPane('Code', Content, { showsInPresenterMode: true, ...options })
}

export function createInvariantsPane<Config, Action extends ScenarioAction = ScenarioAction>(
  Content: ComponentType = InvariantsPane,
  options?: PaneOptions<Config, Action>,
): SidebarPane<Config, Action> {
  return createSidebarPane('Checks', Content, { label: 'Invariants', showsInPresenterMode: true, ...options })
}
