import type { Address } from '../../../engine/kernel/role.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { SUBPROTOCOLS_BY_NAME } from '../../../protocols/stack/addresses.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  type CombinedSystemsLayer,
  isMachineUp,
  machineNamesInWorld,
} from '../../../protocols/stack/layers.ts'
import { nodeAddressesOnMachine } from '../../../protocols/stack/parts.ts'
import { combinedSystemsProperties, HEALTH_PROPERTY_NAME_BY_LAYER } from '../../../protocols/stack/properties.ts'
import type { StackLayerView } from '../../../store/layerLens.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { STACK_LAYER_TITLES, subprotocolOfLayer } from '../model/layerNodes.ts'
import { createLayerRunExtractor } from './layerProjector.ts'

/**
 * For each layer, the sidebar panes to show when it is opened in its own lab. `alsoChecks` names an extra invariant to
 * list. The quorum lab's Sizes and Staleness panes are left out, because they work only for a standalone store.
 */
const LENS_CONTENTS: Readonly<
  Record<CombinedSystemsLayer, Pick<StackLayerView, 'panes'> & { readonly alsoChecks?: string }>
> = {
  mapreduce: { panes: ['Code', 'Word', 'Master'] },
  mesos: { panes: ['Code', 'Shares', 'State'], alsoChecks: 'NoAgentOverCapacity' },
  hdfs: { panes: ['Code', 'Block'] },
  chord: { panes: ['Code', 'State'] },
  quorum: { panes: ['Code', 'State', 'History'], alsoChecks: 'FreshReads' },
}

export const SINGLE_LAYER_VIEWS: readonly StackLayerView[] = COMBINED_SYSTEMS_LAYERS.map((id): StackLayerView => {
  const { alsoChecks, ...shown } = LENS_CONTENTS[id]
  const lab = subprotocolOfLayer(id)
  return {
    ...shown,
    id,
    title: STACK_LAYER_TITLES[id],
    lab,
    part: SUBPROTOCOLS_BY_NAME[lab],
    hidden: namesOfItems(combinedSystemsProperties.properties).filter(
      (name) => name !== HEALTH_PROPERTY_NAME_BY_LAYER[id] && name !== alsoChecks,
    ),
    all: () => SINGLE_LAYER_VIEWS,
    project: createLayerRunExtractor(id),
    actionsAt: (node, whole) => actionsAt(SUBPROTOCOLS_BY_NAME[lab].toGlobal(node), whole),
  }
})

/** Returns the menu action for a node: crash or recover the whole machine that the node runs on. */
function actionsAt(address: Address, { frame }: LoadedRun): ReturnType<StackLayerView['actionsAt']> {
  const node = machineNamesInWorld(frame).find((machine) => nodeAddressesOnMachine(machine).includes(address))
  if (node === undefined) return []
  const [label, verb] = isMachineUp(frame, node) ? ['Crash', 'crash'] : ['Recover', 'recover']
  return [{ label: `${label} machine ${node}`, action: { do: verb, node }, steps: nodeAddressesOnMachine(node).length }]
}
