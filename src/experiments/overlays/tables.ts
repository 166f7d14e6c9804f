import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { Rest } from '../chord/ring.ts'
import type { AnyKernel, Contender, Order } from './contenders.ts'
import type { Workload } from './workload.ts'

/** The state of every node, including its routing tables. */
export type Tables = ReadonlyMap<DhtId, object>

export function kernelWith({ behavior, scenario }: Contender, tables: Iterable<readonly [DhtId, object]>): AnyKernel {
  const kernel: AnyKernel = new Kernel(behavior, scenario.network, scenario.seed)
  for (const [id, state] of tables) kernel.addNode(id, state)
  return kernel
}

/** Runs each command until the simulation is idle before it starts the next command. */
export function carryOut(kernel: AnyKernel, orders: Iterable<Order>): void {
  for (const [node, command] of orders) {
    kernel.execute({ do: 'command', node, command })
    while (kernel.step());
  }
}

export async function tablesOf(
  contender: Contender,
  ids: readonly DhtId[],
  workload: Workload,
  rest: Rest,
): Promise<Tables> {
  const tables = new Map<DhtId, object>()
  const members = workload.tables === 'joined' ? joined(contender, ids, workload.seed) : contender.computeTables(ids)
  for (const [id, state] of members) {
    tables.set(id, state)
    await rest(tables.size / ids.length)
  }
  return tables
}

/**
 * Yields each node's state as the node joins by messages. Later joins continue to modify the states that were already
 * yielded.
 */
function* joined(contender: Contender, ids: readonly DhtId[], seed: number): Generator<readonly [DhtId, object]> {
  const kernel = kernelWith(contender, contender.computeTables(ids.slice(0, 1)))
  const dice = new RandomStream(seed, 'choices')
  for (const [i, id] of ids.entries()) {
    if (i > 0) carryOut(kernel, contender.join(id, ids[dice.below(i)] as DhtId, ids.slice(0, i)))
    const hasDoubled = Number.isInteger(Math.log2(i))
    if (hasDoubled || i + 1 === ids.length) carryOut(kernel, contender.maintenance(ids.slice(0, i + 1)))
    yield [id, kernel.state(id) as object]
  }
}
