import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { layerConsidersAlive, STACK_LAYERS, type StackLayer } from '../../../protocols/stack/layers.ts'
import { ValueDiff } from '../../../ui/Diff.tsx'
import { InspectorField, NodeInspector } from '../../../ui/Inspector.tsx'
import { useSelectedNode } from '../../../ui/useSelectedNode.ts'
import { nodeActions } from '../menus.ts'
import { layerOf, MASTERS, machineOf, nodeOf, TITLES } from '../picture/places.ts'
import { cellWords, standings } from '../picture/words.ts'
import { StackActions } from '../StackActions.tsx'
import { usePicture } from '../usePicture.ts'

/**
 * For each layer: the field's title, and the state fields that "Why?" traces for a node on a machine and for a master.
 */
const FIELDS: Readonly<Record<StackLayer, readonly [title: string, own: string, masters?: string]>> = {
  mapreduce: ['Tasks', 'maps', 'workers'],
  mesos: ['Resources', 'tasks', 'agents'],
  hdfs: ['Blocks', 'blocks', 'datanodes'],
  chord: ['Ring', 'successor'],
  quorum: ['Counts', 'copies'],
}

/** Summarizes the selected node's data. The layer's own lab shows the full state. */
export function StatePane() {
  const picture = usePicture()
  const node = useSelectedNode() ?? MAPREDUCE_CLIENT
  if (picture === undefined) return null
  const { frame, config, machines } = picture
  const machine = machines.find(({ name }) => name === machineOf(node, config))
  const layer = layerOf(node)
  return (
    <NodeInspector
      address={node}
      tone={machine?.isUp === false ? 'down' : 'plain'}
      statusText={TITLES[layer]}
      actions={nodeActions(node, picture).slice(0, 1)}
      smallScreenActions={<StackActions picture={picture} />}
      below={!machine && <p>{standings({ ...picture, currentTask: undefined })[layer].join(', ')}.</p>}
    >
      {machine &&
        STACK_LAYERS.filter((one) => nodeOf(one, machine.name) === node).map((one) => {
          const [before, after] = [cellWords(one, machine.before), cellWords(one, machine)]
          return (
            <InspectorField key={one} title={FIELDS[one][0]} name={FIELDS[one][1]} wraps>
              {before === after || before.length + after.length > 26 ? (
                after
              ) : (
                <ValueDiff before={before} after={after} />
              )}
            </InspectorField>
          )
        })}
      {node === MASTERS[layer] && (
        <InspectorField title="Believed alive" name={FIELDS[layer][2] ?? ''} wraps>
          {machines
            .filter(({ name }) => layerConsidersAlive(frame, layer, name))
            .map(({ name, isUp }) => (isUp ? name : `${name} (crashed)`))
            .join(', ') || 'none'}
        </InspectorField>
      )}
    </NodeInspector>
  )
}
