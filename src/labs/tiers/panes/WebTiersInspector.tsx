import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { getWebTiersInspectorFields, WEB_TIERS_ROLE_TITLES } from '../model/text.ts'
import { buildWebTiersNodeMenu } from '../nodeActions.ts'
import { useWebTiersRun } from '../typedRun.ts'

export function WebTiersInspector() {
  const run = useWebTiersRun()
  const name = useSelectedNode() ?? ''
  const toneOf = useNodeChipStyle()
  if (run === undefined) return null
  const state = run.frame.state(name)
  if (state === undefined) return <EmptyInspector hint="Select a node to see its state." />
  return (
    <NodeInspector
      address={name}
      tone={toneOf(name)}
      title={WEB_TIERS_ROLE_TITLES[state.role]}
      actions={buildWebTiersNodeMenu(name, run.frame)}
    >
      {getWebTiersInspectorFields(state, run.scenario.config).map(({ id, label, value }) => (
        <InspectorField key={id} title={label} name={id} wraps>
          {value}
        </InspectorField>
      ))}
    </NodeInspector>
  )
}
