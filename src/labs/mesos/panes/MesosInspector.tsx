import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { EmptyInspector, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { getMesosNodeButtons } from '../nodeActions.ts'
import { useMesosRun } from '../typedRun.ts'
import { MesosAgentFields, MesosFrameworkFields, MesosMasterFields } from './nodeFields.tsx'

/** Shows the state and the actions of the selected node. */
export function MesosInspector() {
  const world = useMesosRun()?.frame
  const name = useSelectedNode()
  if (world === undefined) return null
  const state = name === undefined ? undefined : world.state(name)
  if (name === undefined || state === undefined) {
    return <EmptyInspector hint="Click the master, a framework or an agent to see its state." />
  }
  const focus = getDisplayedStepDetails(world)
  return (
    <NodeInspector address={name} actions={getMesosNodeButtons(String(name), world)}>
      {state.role === 'agent' && <MesosAgentFields name={name} state={state} focus={focus} world={world} />}
      {state.role === 'framework' && <MesosFrameworkFields name={name} state={state} focus={focus} />}
      {state.role === 'master' && <MesosMasterFields state={state} identities={getActiveFrameworkStyles(world)} />}
    </NodeInspector>
  )
}
