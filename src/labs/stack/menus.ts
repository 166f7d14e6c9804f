import type { Address } from '../../engine/kernel/role.ts'
import { isStackMachineUp, mapReduceClusterIn, writtenWordCounts } from '../../protocols/stack/layers.ts'
import { nodesOnMachine } from '../../protocols/stack/parts.ts'
import { performAction } from '../../store/perform.ts'
import type { MenuItem } from '../../ui/Menu.tsx'
import type { Picture } from './picture/picture.ts'
import { layerOf, machineOf, TITLES } from './picture/places.ts'
import { zoomInto } from './zoom/zoomInto.ts'

/** Crashes or recovers a machine. This takes one step for each node on the machine. */
export const switchMachine = (verb: 'crash' | 'recover', node: string): boolean =>
  performAction({ do: verb, node }, nodesOnMachine(node).length)

export const maySubmit = ({ frame }: Picture): boolean => mapReduceClusterIn(frame).client.phase === 'idle'

const MOST_WORDS = 4

/** Returns the menu items for a node, with the most common action first. */
export function nodeActions(node: Address, picture: Picture): MenuItem[] {
  const { frame, config, machines } = picture
  const [name, layer] = [machineOf(node, config), layerOf(node)]
  const items: MenuItem[] = []
  if (name !== undefined)
    items.push(
      isStackMachineUp(frame, name)
        ? {
            label: `Crash ${name}`,
            hint: 'Stops everything that runs on this machine, in all layers',
            run: () => switchMachine('crash', name),
          }
        : {
            label: `Recover ${name}`,
            hint: 'Restarts the machine with the data on its disk',
            run: () => switchMachine('recover', name),
          },
    )
  else if (layer === 'mapreduce' && maySubmit(picture))
    items.push({
      label: 'Submit',
      hint: 'The client submits its MapReduce job',
      run: () => performAction({ do: 'submit' }),
    })
  if (layer === 'quorum') {
    const words = machines.find((one) => one.name === name)?.words ?? writtenWordCounts(frame)
    for (const key of [...words.keys()].slice(0, MOST_WORDS))
      items.push({ label: `Read “${key}”`, hint: '', run: () => performAction({ do: 'get', key }) })
  }
  return [
    ...items,
    {
      label: `Open ${TITLES[layer]}`,
      hint: 'Shows this layer in its own lab, at the same step',
      run: () => zoomInto(layer),
    },
  ]
}
