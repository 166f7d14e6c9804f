import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { mapReduceClusterOf } from './cluster.ts'
import { MAPREDUCE_LIMITS, type MapReduceActionInput, type MapReduceConfig, workerConfigsOf } from './config.ts'
import type { MapReduceCommand } from './messages.ts'
import { MAPREDUCE_MASTER, type MapReduceState, NAMENODE } from './state.ts'

type AddWorkerAction = Extract<MapReduceActionInput, { do: 'addWorker' }>

/** Returns an unused name in the style of the last worker's name: `w5` after `w4`, and `dn7` after `dn6`. */
export function nextWorkerName(names: readonly string[]): string {
  const prefix = /^(\D{1,8})\d+$/.exec(names.at(-1) ?? '')?.[1] ?? 'w'
  let number = names.length + 1
  while (names.includes(`${prefix}${number}`)) number++
  return `${prefix}${number}`
}

const workerNamesOf = (world: World<MapReduceState>): string[] => namesOfItems(mapReduceClusterOf(world).workers)

/** Returns the action for a click. It names the worker, so that later actions keep their meaning if one is removed. */
export const createAddWorkerAction = (world: World<MapReduceState>, rack?: string): AddWorkerAction => ({
  do: 'addWorker',
  node: nextWorkerName(workerNamesOf(world)),
  ...(rack !== undefined && { rack }),
})

export function findReasonAgainstNewWorker(
  { node }: AddWorkerAction,
  world: World<MapReduceState>,
): string | undefined {
  const names = workerNamesOf(world)
  if (node !== undefined && names.includes(node)) return `A worker named ${node} already exists.`
  return names.length < MAPREDUCE_LIMITS.workers
    ? undefined
    : `A cluster can have at most ${MAPREDUCE_LIMITS.workers} workers.`
}

/** Starts a worker with the slots and the disk of the last configured worker, at normal speed. */
export function addWorkerInstructions(
  action: AddWorkerAction,
  world: World<MapReduceState>,
  config: MapReduceConfig,
): KernelInstruction<MapReduceCommand>[] {
  const model = workerConfigsOf(config).at(-1)
  if (model === undefined || findReasonAgainstNewWorker(action, world) !== undefined) return []
  const { node = nextWorkerName(workerNamesOf(world)), rack = model.rack } = action
  const hardware = { rack, slots: model.slots, ...(model.disk_mb !== undefined && { disk: model.disk_mb * 1e6 }) }
  const beside = config.input === undefined ? NAMENODE : MAPREDUCE_MASTER
  return [{ do: 'command', node, command: { do: 'start', hardware }, beside }]
}
