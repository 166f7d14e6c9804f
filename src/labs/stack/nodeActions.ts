import type { Address } from '../../engine/kernel/role.ts'
import { findByName } from '../../engine/text/collections.ts'
import { getMapReduceClusterInStack, isMachineUp, wordCountsWrittenToStore } from '../../protocols/stack/layers.ts'
import { nodeAddressesOnMachine } from '../../protocols/stack/parts.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { asPrimaryItem, createActionMenuItem } from '../../ui/stage/nodeMenu.ts'
import { findMachineOfNode, layerOfNode, STACK_LAYER_TITLES } from './model/layerNodes.ts'
import type { CombinedSystemsViewModel } from './model/stackViewModel.ts'
import { openLayerInLab } from './zoom/openLayerInLab.ts'

/** Crashes or recovers a machine. This takes one step for each node on the machine. */
export const crashOrRecoverMachine = (verb: 'crash' | 'recover', node: string): boolean =>
  performAction({ do: verb, node }, nodeAddressesOnMachine(node).length)

export const canSubmitJob = ({ frame }: CombinedSystemsViewModel): boolean =>
  getMapReduceClusterInStack(frame).client.phase === 'idle'

const MAX_READ_ITEMS = 4

/** Returns the menu items for a node, with the most common action first. */
export function buildStackNodeMenu(node: Address, model: CombinedSystemsViewModel): MenuItem[] {
  const { frame, config, machines } = model
  const [name, layer] = [findMachineOfNode(node, config), layerOfNode(node)]
  const items: MenuItem[] = []
  if (name !== undefined)
    items.push(
      isMachineUp(frame, name)
        ? {
            label: `Crash ${name}`,
            hint: 'Stops everything that runs on this machine, in all layers',
            isPrimary: true,
            action: { do: 'crash', node: name },
            run: () => crashOrRecoverMachine('crash', name),
          }
        : {
            label: `Recover ${name}`,
            hint: 'Restarts the machine with the data on its disk',
            isPrimary: true,
            action: { do: 'recover', node: name },
            run: () => crashOrRecoverMachine('recover', name),
          },
    )
  else if (layer === 'mapreduce' && canSubmitJob(model))
    items.push(asPrimaryItem(createActionMenuItem('Submit', 'The client submits its MapReduce job', { do: 'submit' })))
  if (layer === 'quorum') {
    const words = findByName(machines, name)?.words ?? wordCountsWrittenToStore(frame)
    for (const key of [...words.keys()].slice(0, MAX_READ_ITEMS))
      items.push(createActionMenuItem(`Read “${key}”`, '', { do: 'get', key }))
  }
  return [
    ...items,
    {
      label: `Open ${STACK_LAYER_TITLES[layer]}`,
      hint: 'Shows this layer on its own page, at the same step',
      isPrimary: true,
      run: () => openLayerInLab(layer),
    },
  ]
}
