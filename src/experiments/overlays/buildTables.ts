import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import type { AnyDhtKernel, DhtAdapter, DhtNodeCommand } from './dhtAdapters.ts'
import type { DhtComparisonSettings } from './workload.ts'

/** The state of every node, including its routing tables. */
export type DhtNodeStates = ReadonlyMap<DhtId, object>

export function createDhtKernel(
  { behavior, scenario }: DhtAdapter,
  tables: Iterable<readonly [DhtId, object]>,
): AnyDhtKernel {
  const kernel: AnyDhtKernel = new Kernel(behavior, scenario.network, scenario.seed)
  for (const [id, state] of tables) kernel.addNode(id, state)
  return kernel
}

/** Runs each command until the simulation is idle before it starts the next command. */
export function runCommandsInSequence(kernel: AnyDhtKernel, commands: Iterable<DhtNodeCommand>): void {
  for (const [node, command] of commands) {
    kernel.execute({ do: 'command', node, command })
    while (kernel.step());
  }
}

export async function buildDhtNodeStates(
  adapter: DhtAdapter,
  ids: readonly DhtId[],
  workload: DhtComparisonSettings,
  yieldControl: YieldToEventLoop,
): Promise<DhtNodeStates> {
  const tables = new Map<DhtId, object>()
  const members =
    workload.tables === 'joined' ? statesAfterJoins(adapter, ids, workload.seed) : adapter.computeTables(ids)
  for (const [id, state] of members) {
    tables.set(id, state)
    await yieldControl(tables.size / ids.length)
  }
  return tables
}

/**
 * Lets the nodes join one after another with the real join protocol, and yields each node's state. The states are live
 * objects: later joins still update the routing tables of nodes that were already yielded.
 */
function* statesAfterJoins(
  adapter: DhtAdapter,
  ids: readonly DhtId[],
  seed: number,
): Generator<readonly [DhtId, object]> {
  const kernel = createDhtKernel(adapter, adapter.computeTables(ids.slice(0, 1)))
  const random = new RandomStream(seed, 'choices')
  for (const [i, id] of ids.entries()) {
    if (i > 0) runCommandsInSequence(kernel, adapter.join(id, ids[random.below(i)] as DhtId, ids.slice(0, i)))
    const hasDoubled = Number.isInteger(Math.log2(i))
    if (hasDoubled || i + 1 === ids.length) runCommandsInSequence(kernel, adapter.maintenance(ids.slice(0, i + 1)))
    yield [id, kernel.state(id) as object]
  }
}
