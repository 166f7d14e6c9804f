import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { TiersActions } from '../components/TiersActions.tsx'
import { getTiersInspectorFields, TIERS_ROLE_TITLES } from '../model/text.ts'
import { tiersNodeActions } from '../nodeActions.ts'
import { useTiersRun } from '../typedRun.ts'

export function TiersInspector() {
  const run = useTiersRun()
  const name = useSelectedNode() ?? ''
  const toneOf = useNodeChipStyle()
  if (run === undefined) return null
  const state = run.frame.state(name)
  const narrow = <TiersActions config={run.scenario.config} />
  if (state === undefined) return <EmptyInspector hint="Select a node to see its state." smallScreenActions={narrow} />
  return (
    <NodeInspector
      address={name}
      tone={toneOf(name)}
      title={TIERS_ROLE_TITLES[state.role]}
      actions={tiersNodeActions(name, run.frame)}
      smallScreenActions={narrow}
    >
      {getTiersInspectorFields(state, run.scenario.config).map(({ id, label, value }) => (
        <InspectorField key={id} title={label} name={id} wraps>
          {value}
        </InspectorField>
      ))}
    </NodeInspector>
  )
}
