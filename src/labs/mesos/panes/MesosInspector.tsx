import type { World } from '../../../engine/kernel/world.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import { frameFocus } from '../../../scene/frameFocus.ts'
import { useSession } from '../../../store/session/session.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { EmptyInspector, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { MesosActionBar } from '../MesosActionBar.tsx'
import { getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { getMesosNodeButtons } from '../nodeActions.ts'
import { MesosAgentFields, MesosFrameworkFields, MesosMasterFields } from './nodeFields.tsx'

/** Shows the state and the actions of the selected node. */
export function MesosInspector() {
  const opened = useSession((session) => session.opened)
  const name = useSelectedNode()
  if (opened === undefined) return null
  const world = opened.frame as World<MesosState>
  const state = name === undefined ? undefined : world.state(name)
  if (name === undefined || state === undefined) {
    return (
      <EmptyInspector
        hint="Click the master, a framework or an agent to see its state."
        smallScreenActions={<MesosActionBar />}
      />
    )
  }
  const focus = frameFocus(opened.frame)
  return (
    <NodeInspector
      address={name}
      tone={world.status(name) === 'up' ? 'plain' : 'down'}
      actions={getMesosNodeButtons(String(name), world)}
      smallScreenActions={<MesosActionBar />}
    >
      {state.role === 'agent' && <MesosAgentFields name={name} state={state} focus={focus} />}
      {state.role === 'framework' && <MesosFrameworkFields name={name} state={state} focus={focus} />}
      {state.role === 'master' && <MesosMasterFields state={state} identities={getActiveFrameworkStyles(world)} />}
    </NodeInspector>
  )
}
