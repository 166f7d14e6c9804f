import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/Inspector.tsx'
import { useNodeChipStyle } from '../../../ui/useNodeTone.ts'
import { useSelectedNode } from '../../../ui/useSelectedNode.ts'
import { nodeActions } from '../nodeActions.ts'
import { fieldsOf, TITLES } from '../picture/words.ts'
import { TiersActions } from '../TiersActions.tsx'
import { useCloud } from '../useCloud.ts'

export function TiersInspector() {
  const cloud = useCloud()
  const name = useSelectedNode() ?? ''
  const toneOf = useNodeChipStyle()
  if (cloud === undefined) return null
  const state = cloud.frame.state(name)
  const narrow = <TiersActions config={cloud.config} />
  if (state === undefined) return <EmptyInspector hint="Select a node to see its state." smallScreenActions={narrow} />
  return (
    <NodeInspector
      address={name}
      tone={toneOf(name)}
      title={TITLES[state.role]}
      actions={nodeActions(name, cloud.frame)}
      smallScreenActions={narrow}
    >
      {fieldsOf(state, cloud.config).map(({ id, label, value }) => (
        <InspectorField key={id} title={label} name={id} wraps>
          {value}
        </InspectorField>
      ))}
    </NodeInspector>
  )
}
