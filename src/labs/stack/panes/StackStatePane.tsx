import { findByName } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  type CombinedSystemsLayer,
  layerConsidersMachineAlive,
} from '../../../protocols/stack/layers.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import {
  findMachineOfNode,
  layerOfNode,
  MASTER_NODE_BY_LAYER,
  nodeOfLayerOnMachine,
  STACK_LAYER_TITLES,
} from '../model/layerNodes.ts'
import { describeLayerOnMachine, describeStatusOfEachLayer } from '../model/statusText.ts'
import { useStackViewModel } from '../model/useStackViewModel.ts'
import { buildStackNodeMenu } from '../nodeActions.ts'

/**
 * For each layer, the title of its row in the inspector, and the state field whose history the "Why?" button shows. The
 * second item names that field for a node on a machine, and the third item names it for the layer's master.
 */
const FIELDS: Readonly<Record<CombinedSystemsLayer, readonly [title: string, own: string, masters?: string]>> = {
  mapreduce: ['Tasks', 'maps', 'workers'],
  mesos: ['Resources', 'tasks', 'agents'],
  hdfs: ['Blocks', 'blocks', 'datanodes'],
  chord: ['Ring', 'successor'],
  quorum: ['Counts', 'copies'],
}

/** Summarizes the selected node's data. The layer's own lab shows the full state. */
export function StackStatePane() {
  const model = useStackViewModel()
  const node = useSelectedNode() ?? MAPREDUCE_CLIENT
  if (model === undefined) return null
  const { frame, config, machines } = model
  const machine = findByName(machines, findMachineOfNode(node, config))
  const layer = layerOfNode(node)
  return (
    <NodeInspector
      address={node}
      tone={machine?.isUp === false ? 'down' : 'plain'}
      statusText={STACK_LAYER_TITLES[layer]}
      actions={buildStackNodeMenu(node, model).slice(0, 1)}
      below={!machine && <p>{describeStatusOfEachLayer({ ...model, currentTask: undefined })[layer].join(', ')}.</p>}
    >
      {machine &&
        COMBINED_SYSTEMS_LAYERS.filter((layer) => nodeOfLayerOnMachine(layer, machine.name) === node).map((layer) => {
          const [before, after] = [
            describeLayerOnMachine(layer, machine.before),
            describeLayerOnMachine(layer, machine),
          ]
          return (
            <InspectorField key={layer} title={FIELDS[layer][0]} name={FIELDS[layer][1]} wraps>
              {before === after || before.length + after.length > 26 ? (
                after
              ) : (
                <ValueDiff before={before} after={after} />
              )}
            </InspectorField>
          )
        })}
      {node === MASTER_NODE_BY_LAYER[layer] && (
        <InspectorField title="Believed alive" name={FIELDS[layer][2] ?? ''} wraps>
          {machines
            .filter(({ name }) => layerConsidersMachineAlive(frame, layer, name))
            .map(({ name, isUp }) => (isUp ? name : `${name} (crashed)`))
            .join(', ') || 'none'}
        </InspectorField>
      )}
    </NodeInspector>
  )
}
