import { sum } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import { findById } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { buildMapReduceNodeMenu } from '../../mapreduce/controls/nodeActions.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'

/** Returns the actions that are available for a node or a block now. */
export function buildHdfsNodeOrBlockMenu(
  id: string,
  world: World<MapReduceState>,
  { blocks }: HdfsViewModel,
): MenuItem[] {
  if (world.status(id) !== undefined) return buildMapReduceNodeMenu(id, world, { hasJob: false })
  const block = findById(blocks, id)
  if (block?.bytes === undefined) return []
  const { file, index, bytes: length } = block
  const position = blocks.indexOf(block)
  const offset = sum(blocks.slice(position - index, position), ({ bytes }) => bytes)
  const request = { client: MAPREDUCE_CLIENT, file }
  return [
    createActionMenuItem('Read', `The client reads this block of ${file}`, { do: 'read', ...request, offset, length }),
    createActionMenuItem(`Delete ${file}`, 'Removes the file name now. Garbage collection deletes the blocks later.', {
      do: 'delete',
      ...request,
    }),
  ]
}
