import type { Address } from '../../engine/kernel/role.ts'
import { isNodeUp, type World } from '../../engine/kernel/world.ts'
import { performNetworkPartition } from '../../store/session/partitionNodes.ts'
import { performAction } from '../../store/session/performAction.ts'
import { checkboxesField } from '../controls/actionFields.ts'
import type { CommandEntry, FormEntry } from '../menus/actionEntries.ts'

interface PartitionOptions extends Pick<FormEntry, 'open' | 'onOpenChange' | 'submitLabel'> {
  /** The label of the list of nodes. */
  readonly prompt?: string
  readonly healHint?: string
  /** Shorten this label beside the narration, where a long label would wrap. */
  readonly healLabel?: string
}

/** A form that splits the network in two. During a partition, a button that heals the network replaces it. */
export function createPartitionEntry(
  world: World,
  initialSide: readonly (Address | undefined)[],
  {
    prompt = 'Nodes on one side of the partition',
    healHint,
    healLabel = 'Heal the network',
    ...form
  }: PartitionOptions = {},
): CommandEntry | FormEntry {
  if (world.networkPartition)
    return { label: healLabel, hint: healHint, isFault: true, run: () => performAction({ do: 'heal' }) }
  return {
    ...form,
    label: 'Partition',
    isFault: true,
    fields: [checkboxesField('side', prompt, world.addresses.map(String), initialSide.join(','))],
    onSubmit: ({ side }) => performNetworkPartition(world.addresses, side),
  }
}

/**
 * An entry of the "What if…" list for a system's central node. Without the list, the user clicks that node instead.
 *
 * @param name such as "the master".
 */
export function createCrashOrRecoverEntry(world: World, node: Address, name: string): CommandEntry | undefined {
  if (world.status(node) === undefined) return undefined
  const isUp = isNodeUp(world, node)
  return {
    label: `${isUp ? 'Crash' : 'Recover'} ${name}`,
    isFault: true,
    isOnlyInWhatIfList: true,
    run: () => performAction({ do: isUp ? 'crash' : 'recover', node }),
  }
}
