import type { ComponentType } from 'react'
import { useSession } from '../store/session/session.ts'
import { InvariantsPane } from '../ui/invariants/InvariantsPane.tsx'
import { CodePane } from '../ui/panes/CodePane.tsx'
import type { SidebarPane } from '../ui/panes/sidebarPane.ts'

type PaneOptions = Partial<Omit<SidebarPane, 'id' | 'Content'>>

/** Creates a sidebar pane whose height is determined by its content. The label defaults to the id. */
export function createSidebarPane(id: SidebarPane['id'], Content: ComponentType, options?: PaneOptions): SidebarPane {
  return { id, label: id, kind: 'state', Content, ...options }
}

export function createCodePane(Content: ComponentType = CodePane, options?: PaneOptions): SidebarPane {
  return createSidebarPane('Code', Content, { kind: 'code', ...options })
}

export function createInvariantsPane(Content: ComponentType = InvariantsPane, options?: PaneOptions): SidebarPane {
  return createSidebarPane('Checks', Content, { label: 'Invariants', showsInPresenterMode: true, ...options })
}

/** Returns a component that lists the invariants, except those that do not apply to the open scenario. */
export function createFilteredInvariantList(getHidden: (config: unknown) => readonly string[]): ComponentType {
  return function ApplicableInvariants() {
    const config = useSession((session) => session.opened?.scenario.config)
    return config === undefined ? null : <InvariantsPane hidden={getHidden(config)} />
  }
}
