import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import { DEFAULT_NETWORK } from '../../engine/network/network.ts'
import { createArray } from '../../engine/text/collections.ts'
import { pickDistinctRandomIntegers, runGeneratorToCompletion } from '../dht/distinctIntegers.ts'
import { type DhtId, sortIdsAscending } from '../dht/identifiers.ts'
import { buildInitialDhtKeysPausably } from '../dht/initialKeys.ts'
import { generateHashedMachineIds } from '../dht/nameHashing.ts'
import type { DhtRequestTimeout } from '../dht/pendingRequests.ts'
import type { OverlayScenario } from './config.ts'
import { MAX_JOINS_SIMULATED_BEFORE_RUN, type OverlayConfig } from './config.ts'
import { GlobalViewOfOverlay } from './globalView.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import { type OverlayNodeState, storeOverlayKey } from './peer.ts'
import { createOverlayBehavior } from './role.ts'
import type { OverlaySettings } from './settings.ts'
import { getOverlaySettings } from './settings.ts'

type OverlayKernel = Kernel<OverlayNodeState, OverlayMessage, DhtRequestTimeout, OverlayCommand>

/** Returns the initial nodes in join order. */
export function initialOverlayIdsInJoinOrder(
  { nodes, bits }: Pick<OverlayConfig, 'nodes' | 'bits'>,
  workload: RandomStream,
): readonly DhtId[] {
  if (Array.isArray(nodes)) return nodes
  const { count, placement } = nodes
  if (placement === 'hash') return Array.from(generateHashedMachineIds(count, 1, bits), ([, id]) => id)
  if (placement !== 'even') return [...pickDistinctRandomIntegers(count, 2 ** bits, workload)]
  // Generate IDs at 0, 1/2, 1/4, 3/4, … of the ID space by reversing the bits of `i`. Each new ID splits one of the
  // largest gaps, so a CAN with 4, 8 or 16 nodes has zones of equal size.
  return createArray(count, (i) => Number.parseInt(i.toString(2).padStart(bits, '0').split('').reverse().join(''), 2))
}

/** Yields members with correct routing tables, without simulating any messages. `ids` is in join order. */
export function* createConvergedOverlayNodes(
  ids: readonly DhtId[],
  rules: OverlaySettings,
  seed: number,
): Generator<[DhtId, OverlayNodeState]> {
  const overlay = OVERLAYS_BY_NAME[rules.overlay]
  const tablesOf = overlay.computeTables(ids, rules, new RandomStream(seed, 'choices'))
  for (const id of ids) yield [id, { ...overlay.initialState(rules), isMember: true, ...tablesOf(id) }]
}

/**
 * Creates the simulation that builds the overlay before a run. Its first nodes, `ids`, start with correct routing
 * tables, and its network loses no messages.
 */
function createSetupKernel(config: OverlayConfig, ids: readonly DhtId[], seed: number): OverlayKernel {
  const rules = getOverlaySettings({ config, network: DEFAULT_NETWORK })
  const kernel: OverlayKernel = new Kernel(createOverlayBehavior(rules), DEFAULT_NETWORK, seed)
  for (const [id, state] of createConvergedOverlayNodes(ids, rules, seed)) kernel.addNode(id, state)
  return kernel
}

/** Executes a command and runs the kernel until no events remain. */
function runToCompletion(kernel: OverlayKernel, node: DhtId, command: OverlayCommand): void {
  kernel.execute({ do: 'command', node, command })
  while (kernel.step());
}

/** The most recently built overlay. It is cached because every branch of a run starts from the same overlay. */
let cachedOverlay: { readonly name: string; readonly kernel: OverlayKernel } | undefined

/**
 * Yields the initial nodes with their keys. These nodes joined with the correct algorithm, even if the scenario
 * disables pseudocode lines for the run itself.
 */
export function* createInitialOverlayNodes(
  scenario: OverlayScenario,
  workload: RandomStream,
): Generator<readonly [DhtId, OverlayNodeState]> {
  const cacheKey = JSON.stringify([scenario.config, scenario.seed])
  if (cachedOverlay?.name !== cacheKey)
    cachedOverlay = { name: cacheKey, kernel: buildOverlay(scenario.config, scenario.seed, workload) }
  const { kernel } = cachedOverlay
  const rules = getOverlaySettings(scenario)
  for (const id of sortIdsAscending(kernel.addresses as DhtId[])) {
    const {
      requests: _requests,
      waiting: _waiting,
      underWay: _underWay,
      ...state
    } = kernel.state(id) as OverlayNodeState
    yield [id, { ...state, rules }]
  }
}

function buildOverlay(config: OverlayConfig, seed: number, workload: RandomStream): OverlayKernel {
  const ids = initialOverlayIdsInJoinOrder(config, workload)
  const { tables = ids.length <= MAX_JOINS_SIMULATED_BEFORE_RUN ? 'joined' : 'computed' } = config
  const kernel = createSetupKernel(config, tables === 'joined' ? ids.slice(0, 1) : ids, seed)
  for (let i = kernel.addresses.length; i < ids.length; i++)
    runToCompletion(kernel, ids[i] as DhtId, { do: 'join', via: ids[workload.below(i)] as DhtId })
  const { groundTruth, overlay } = new GlobalViewOfOverlay(kernel)
  for (const [key, value] of runGeneratorToCompletion(buildInitialDhtKeysPausably(config, workload))) {
    // Simulate the put only if it leaves pointers along its route (Tapestry). Otherwise store the key directly.
    if (overlay.pointers !== undefined)
      runToCompletion(kernel, ids[workload.below(ids.length)] as DhtId, { do: 'put', key, value, version: 0 })
    else
      for (const id of groundTruth.holdersOf?.(key) ?? [groundTruth.ownerOf(key) as DhtId])
        storeOverlayKey(kernel.state(id) as OverlayNodeState, key, { value, version: 0 })
  }
  return kernel
}
