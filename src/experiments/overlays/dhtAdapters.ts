import type { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { ProtocolBehavior } from '../../engine/kernel/role.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../narration/chord/protocol.ts'
import { createChordRouter } from '../../protocols/chord/checks/lookupStatistics.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { createInitialChordNodes } from '../../protocols/chord/initialNodes.ts'
import type { ChordCommand, ChordState } from '../../protocols/chord/messages.ts'
import { chordSettingsOf } from '../../protocols/chord/settings.ts'
import { successorListOf } from '../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner, findKeyOwnerIndex, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import type { OverlayRouter } from '../../protocols/dht/simulateLookup.ts'
import { OVERLAY_NAMES, type OverlayName } from '../../protocols/overlays/config.ts'
import type { OverlayCommand } from '../../protocols/overlays/messages.ts'
import { OVERLAYS_BY_NAME } from '../../protocols/overlays/overlaysByName.ts'
import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { createConvergedOverlayNodes } from '../../protocols/overlays/population.ts'
import { createOverlayBehavior } from '../../protocols/overlays/role.ts'
import { getOverlaySettings } from '../../protocols/overlays/settings.ts'
import { DEFAULT_TEST_RING_CONFIG, scenarioWithoutActions } from '../chord/ChordTestRing.ts'
import type { DhtComparisonSettings } from './workload.ts'

export const COMPARED_DHT_NAMES = ['chord', ...OVERLAY_NAMES] as const
export type ComparedDhtName = (typeof COMPARED_DHT_NAMES)[number]

export const getDhtDisplayName = (name: ComparedDhtName): string =>
  name === 'chord' ? 'Chord' : OVERLAYS_BY_NAME[name].title

type Command = ChordCommand | OverlayCommand
export type DhtNodeCommand = readonly [node: DhtId, command: Command]
export type AnyDhtKernel = Kernel<object, unknown, unknown, Command>

/** A common interface to one of the five DHTs, configured for a workload. `S` is the state of a node. */
export interface DhtAdapter<S extends object = object> {
  readonly name: ComparedDhtName
  /**
   * A scenario without actions. Opened in the DHT's lab, it gives the same nodes and routing tables as in the
   * experiment.
   */
  readonly scenario: Scenario
  readonly behavior: ProtocolBehavior<S, unknown, unknown, Command>
  /**
   * Computes a lookup's path directly from the routing tables, without sending messages. Absent for Kademlia, where the
   * path can only be found by running the protocol.
   */
  readonly router?: OverlayRouter<S>
  computeTables(ids: readonly DhtId[]): Iterable<readonly [DhtId, S]>
  /** Returns the commands, in order, that make a node join. */
  join(id: DhtId, via: DhtId, members: readonly DhtId[]): Iterable<DhtNodeCommand>
  /**
   * Returns the commands for one round of periodic maintenance. Only Chord needs them, because a Chord join does not
   * update the tables of all affected nodes.
   */
  maintenance(ids: readonly DhtId[]): Iterable<DhtNodeCommand>
  /** Returns the number of distinct other nodes in a node's routing tables. */
  countEntries(n: S, self: DhtId): number
  /**
   * Returns an object that knows the correct owner of each key, for checking lookup results. It uses the full list of
   * live nodes instead of routing.
   */
  groundTruth(members: ReadonlyMap<DhtId, S>): { ownerOf(key: DhtId): DhtId | undefined }
}

export const createDhtAdapter = (name: ComparedDhtName, workload: DhtComparisonSettings): DhtAdapter =>
  name === 'chord' ? chordAdapter(workload) : overlayAdapter(name, workload)

function chordAdapter({
  nodes: count,
  placement,
  bits,
  successors,
  seed,
}: DhtComparisonSettings): DhtAdapter<ChordState> {
  const config: ChordConfig = { ...DEFAULT_TEST_RING_CONFIG, bits, successors, nodes: { count, placement } }
  const scenario = scenarioWithoutActions('chord', config, seed)
  return {
    name: 'chord',
    scenario,
    behavior: narratedChordProtocol.behavior(scenario),
    router: createChordRouter(chordSettingsOf(scenario)),
    computeTables: (ids) => createInitialChordNodes({ ...config, nodes: [...ids] }, new RandomStream(seed, 'workload')),
    *join(id, via, members) {
      const sorted = sortIdsAscending(members)
      yield [id, { do: 'join', via }]
      // The new node runs stabilize() as part of its join. Its predecessor must run stabilize() too, in order to
      // discover the new node.
      yield [sorted.at(findKeyOwnerIndex(id, sorted) - 1) as DhtId, { do: 'stabilize' }]
      yield [id, { do: 'fixFingers' }]
    },
    *maintenance(ids) {
      // A node copies its successor list from its successor, so update the nodes from the highest ID to the lowest.
      // `reconcile` runs twice, because in the first pass the highest node copies from the lowest node, which is not
      // updated yet.
      const backwards = sortIdsAscending(ids).reverse()
      for (const verb of ['reconcile', 'reconcile', 'fixFingers'] as const)
        for (const id of backwards) yield [id, { do: verb }]
    },
    countEntries: (n, self) => new Set([self, n.predecessor ?? self, ...successorListOf(n), ...n.fingers]).size - 1,
    groundTruth(members) {
      const sorted = sortIdsAscending(members.keys())
      return { ownerOf: (key) => findKeyOwner(key, sorted) }
    },
  }
}

function overlayAdapter(name: OverlayName, workload: DhtComparisonSettings): DhtAdapter<OverlayNodeState> {
  const { nodes: count, placement, seed, successors: _successors, ...settings } = workload
  const scenario = scenarioWithoutActions(
    'overlays',
    { ...settings, overlay: name, nodes: { count, placement }, keys: {} },
    seed,
  )
  const rules = getOverlaySettings(scenario)
  const overlay = OVERLAYS_BY_NAME[name]
  return {
    name,
    scenario,
    behavior: createOverlayBehavior(rules),
    router: name === 'kademlia' ? undefined : overlay.router,
    computeTables: (ids) => createConvergedOverlayNodes(ids, rules, seed),
    join: (id, via) => [[id, { do: 'join', via }]],
    maintenance: () => [],
    countEntries: (n) => overlay.contacts(n).length,
    groundTruth: (members) => overlay.groundTruth(members, rules),
  }
}
