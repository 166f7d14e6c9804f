import type { World } from '../../../engine/kernel/world.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import { frameFocus } from '../../../scene/focus.ts'
import { useSession } from '../../../store/session.ts'
import { EmptyInspector, NodeInspector } from '../../../ui/Inspector.tsx'
import { useSelectedNode } from '../../../ui/useSelectedNode.ts'
import { ActionBar } from '../ActionBar.tsx'
import { identitiesOf } from '../identity.ts'
import { nodeButtons } from '../nodeActions.ts'
import { AgentFields, FrameworkFields, MasterFields } from './nodeFields.tsx'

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
        smallScreenActions={<ActionBar />}
      />
    )
  }
  const focus = frameFocus(opened.frame)
  return (
    <NodeInspector
      address={name}
      tone={world.status(name) === 'up' ? 'plain' : 'down'}
      actions={nodeButtons(String(name), world)}
      smallScreenActions={<ActionBar />}
    >
      {state.role === 'agent' && <AgentFields name={name} state={state} focus={focus} />}
      {state.role === 'framework' && <FrameworkFields name={name} state={state} focus={focus} />}
      {state.role === 'master' && <MasterFields state={state} identities={identitiesOf(world)} />}
    </NodeInspector>
  )
}
