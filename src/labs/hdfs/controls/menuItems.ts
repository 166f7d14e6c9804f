import type { World } from '../../../engine/kernel/world.ts'
import { MAPREDUCE_CLIENT, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { mapReduceNodeActions } from '../../mapreduce/controls/nodeActions.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'

/** Returns the actions that are available for a node or a block now. */
export function hdfsMenuItems(id: string, world: World<MapReduceState>, { files }: HdfsViewModel): MenuItem[] {
  if (world.status(id) !== undefined) return mapReduceNodeActions(id, world, { hasJob: false })
  const file = files.find(({ blocks }) => blocks.some((block) => block.id === id))
  const index = file?.blocks.findIndex((block) => block.id === id) ?? 0
  const length = file?.blocks[index]?.bytes
  if (file === undefined || length === undefined) return []
  const offset = file.blocks.slice(0, index).reduce((sum, { bytes = 0 }) => sum + bytes, 0)
  const { name } = file
  return [
    {
      label: 'Read',
      hint: `The client reads this block of ${name}`,
      run: () => performAction({ do: 'read', client: MAPREDUCE_CLIENT, file: name, offset, length }),
    },
    {
      label: `Delete ${name}`,
      hint: 'Removes the file name now. Garbage collection deletes the blocks later.',
      run: () => performAction({ do: 'delete', client: MAPREDUCE_CLIENT, file: name }),
    },
  ]
}
