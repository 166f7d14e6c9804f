import type { Address } from '../../../engine/kernel/role.ts'
import { STACK_SUBPROTOCOLS } from '../../../protocols/stack/addresses.ts'
import {
  getStackMachinesInWorld,
  isStackMachineUp,
  STACK_LAYERS,
  type StackLayer,
} from '../../../protocols/stack/layers.ts'
import { nodesOnMachine } from '../../../protocols/stack/parts.ts'
import { LAYER_HEALTH_PROPERTIES, stackProperties } from '../../../protocols/stack/properties.ts'
import type { ProtocolLayerView } from '../../../store/layerLens.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import { createLayerRunExtractor, subprotocolOfStackLayer } from './layerProjector.ts'

/**
 * The sidebar panes to show when a layer is opened in its own lab, and optionally a second invariant to list. The
 * quorum lab's Sizes and Staleness panes are left out, because they only work for a store that runs by itself.
 */
const LENS_CONTENTS: Readonly<Record<StackLayer, Pick<ProtocolLayerView, 'panes'> & { readonly alsoChecks?: string }>> =
  {
    mapreduce: { panes: ['Code', 'Word', 'Master'] },
    mesos: { panes: ['Code', 'Shares', 'State'], alsoChecks: 'NoAgentOverCapacity' },
    hdfs: { panes: ['Code', 'Block'] },
    chord: { panes: ['Code', 'State'] },
    quorum: { panes: ['Code', 'State', 'History'], alsoChecks: 'FreshReads' },
  }

export const STACK_LAYER_LENSES: readonly ProtocolLayerView[] = STACK_LAYERS.map((id): ProtocolLayerView => {
  const { alsoChecks, ...shown } = LENS_CONTENTS[id]
  const lab = subprotocolOfStackLayer(id)
  return {
    ...shown,
    id,
    title: STACK_LAYER_TITLES[id],
    lab,
    part: STACK_SUBPROTOCOLS[lab],
    hidden: stackProperties.properties
      .map(({ name }) => name)
      .filter((name) => name !== LAYER_HEALTH_PROPERTIES[id] && name !== alsoChecks),
    hasBars: id === 'mapreduce',
    all: () => STACK_LAYER_LENSES,
    project: createLayerRunExtractor(id),
    actionsAt: (node, whole) => actionsAt(STACK_SUBPROTOCOLS[lab].toGlobal(node), whole),
  }
})

/** Returns the menu action for a node: crash or recover the whole machine that the node runs on. */
function actionsAt(address: Address, { frame }: LoadedRun): ReturnType<ProtocolLayerView['actionsAt']> {
  const node = getStackMachinesInWorld(frame).find((machine) => nodesOnMachine(machine).includes(address))
  if (node === undefined) return []
  const steps = nodesOnMachine(node).length
  return isStackMachineUp(frame, node)
    ? [{ label: `Crash machine ${node}`, action: { do: 'crash', node }, steps }]
    : [{ label: `Recover machine ${node}`, action: { do: 'recover', node }, steps }]
}
