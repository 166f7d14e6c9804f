import type { ComponentType } from 'react'
import { useTypedLabScenario } from '../ui/hooks/useTypedLabRun.ts'
import { InvariantsPane } from '../ui/invariants/InvariantsPane.tsx'
import { CodePane } from '../ui/panes/CodePane.tsx'
import type { SidebarPane } from '../ui/panes/sidebarPane.ts'

type PaneOptions<Config> = Partial<Omit<SidebarPane<Config>, 'id' | 'Content'>>

/** Creates a sidebar pane. The label defaults to the id. */
export function createSidebarPane<Config>(
  id: SidebarPane['id'],
  Content: ComponentType,
  options?: PaneOptions<Config>,
): SidebarPane<Config> {
  return { id, label: id, Content, ...options }
}

export function createCodePane<Config>(
  Content: ComponentType = CodePane,
  options?: PaneOptions<Config>,
): SidebarPane<Config> {
  return createSidebarPane('Code', Content, { showsInPresenterMode: true, ...options })
}

export function createInvariantsPane<Config>(
  Content: ComponentType = InvariantsPane,
  options?: PaneOptions<Config>,
): SidebarPane<Config> {
  return createSidebarPane('Checks', Content, { label: 'Invariants', showsInPresenterMode: true, ...options })
}

/** Returns a component that lists the invariants, except those that do not apply to the open scenario. */
export function createFilteredInvariantList<Config>(getHidden: (config: Config) => readonly string[]): ComponentType {
  return function ApplicableInvariants() {
    const config = useTypedLabScenario<Config>()?.config
    return config === undefined ? null : <InvariantsPane hidden={getHidden(config)} />
  }
}
