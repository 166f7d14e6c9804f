import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import { DEFAULT_NETWORK } from '../../engine/network/network.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { atOnce, distinct } from '../dht/distinct.ts'
import { firstKeys } from '../dht/firstKeys.ts'
import { ascending, type Id } from '../dht/identifiers.ts'
import { hashedIdentifiers } from '../dht/naming.ts'
import type { Timeout } from '../dht/requests.ts'
import { OVERLAYS } from './byName.ts'
import { Census } from './census.ts'
import { MOST_JOINED, type OverlayConfig } from './config.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import type { Peer } from './peer.ts'
import { store } from './peer.ts'
import { behaviourOf } from './role.ts'
import { rulesOf } from './rules.ts'

type OverlayKernel = Kernel<Peer, OverlayMessage, Timeout, OverlayCommand>

/** Returns the initial nodes in join order. */
export function joinOrder(
  { nodes, bits }: Pick<OverlayConfig, 'nodes' | 'bits'>,
  workload: RandomStream,
): readonly Id[] {
  if (Array.isArray(nodes)) return nodes
  const { count, placement } = nodes
  if (placement === 'hash') return Array.from(hashedIdentifiers(count, 1, bits), ([, id]) => id)
  if (placement !== 'even') return [...distinct(count, 2 ** bits, workload)]
  // IDs at 0, 1/2, 1/4, 3/4, … of the ID space. Each ID halves a largest gap, so a CAN of 2^i nodes has equal zones.
  return Array.from({ length: count }, (_, i) =>
    Number.parseInt(i.toString(2).padStart(bits, '0').split('').reverse().join(''), 2),
  )
}

/** Creates a kernel whose nodes have computed routing tables, on a network without loss. Answers are not checked. */
function kernelOf(config: OverlayConfig, ids: readonly Id[], seed: number): OverlayKernel {
  const rules = rulesOf({ config, network: DEFAULT_NETWORK })
  const kernel: OverlayKernel = new Kernel(behaviourOf(rules), DEFAULT_NETWORK, seed)
  for (const [id, state] of OVERLAYS[rules.overlay].computeStates(ids, rules, new RandomStream(seed, 'choices')))
    kernel.addNode(id, state)
  return kernel
}

/** Executes a command and runs the kernel until no events remain. */
function settle(kernel: OverlayKernel, node: Id, command: OverlayCommand): void {
  kernel.execute({ do: 'command', node, command })
  while (kernel.step());
}

/** The most recently built overlay. It is cached because every branch of a run starts from the same overlay. */
let last: { readonly name: string; readonly kernel: OverlayKernel } | undefined

/**
 * Yields the initial nodes with their keys. Joins before the run use the full algorithm, even if the scenario disables
 * lines.
 */
export function* population(scenario: Scenario, workload: RandomStream): Generator<readonly [Id, Peer]> {
  const name = JSON.stringify([scenario.config, scenario.seed])
  if (last?.name !== name) last = { name, kernel: built(scenario.config as OverlayConfig, scenario.seed, workload) }
  const { kernel } = last
  const rules = rulesOf(scenario)
  for (const id of ascending(kernel.addresses as Id[])) {
    const { requests: _requests, waiting: _waiting, underWay: _underWay, ...state } = kernel.state(id) as Peer
    yield [id, { ...state, rules }]
  }
}

function built(config: OverlayConfig, seed: number, workload: RandomStream): OverlayKernel {
  const ids = joinOrder(config, workload)
  const { tables = ids.length <= MOST_JOINED ? 'joined' : 'computed' } = config
  const kernel = kernelOf(config, tables === 'joined' ? ids.slice(0, 1) : ids, seed)
  for (let i = kernel.addresses.length; i < ids.length; i++)
    settle(kernel, ids[i] as Id, { do: 'join', via: ids[workload.below(i)] as Id })
  const { groundTruth, overlay } = new Census(kernel)
  for (const [key, value] of atOnce(firstKeys(config, workload))) {
    // Simulate the put only if it leaves pointers along its route (Tapestry). Otherwise store the key directly.
    if (overlay.pointers !== undefined)
      settle(kernel, ids[workload.below(ids.length)] as Id, { do: 'put', key, value, version: 0 })
    else
      for (const id of groundTruth.holdersOf?.(key) ?? [groundTruth.ownerOf(key) as Id])
        store(kernel.state(id) as Peer, key, { value, version: 0 })
  }
  return kernel
}
