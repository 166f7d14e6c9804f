import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed, isNodeUp } from '../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import type { LabProtocol, PseudocodeProcedure } from '../../engine/run/protocol.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { mapRecordValues } from '../collections.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import { SEQUENCE_NUMBER_FIELDS, withDuplicateSuppression } from '../dht/duplicateSuppression.ts'
import { namedIdentifiersAsResultField } from '../dht/hashedNames.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { instructionsForCommonDhtAction, instructionsToStartDhtNode, nodesTargetedByAction } from '../dht/liveNodes.ts'
import { buildDhtRunResult } from '../dht/lookupResults.ts'
import type { DhtRequestTimeout } from '../dht/pendingRequests.ts'
import { createDhtPreconditionChecks } from '../dht/preconditions.ts'
import type { CrashOrRecoverAllAction } from '../dht/schema.ts'
import { checkOverlayLookupResult } from './checkAnswer.ts'
import type { OverlayAction, OverlayScenario } from './config.ts'
import { OVERLAY_FIELD_LABELS } from './fieldLabels.ts'
import { overlayScenarioFormat } from './format.ts'
import type { KademliaNodeState } from './kademlia/buckets.ts'
import { hasContactInWrongBucket } from './kademlia/kademlia.ts'
import { formatOverlayMessage, type OverlayCommand, type OverlayMessage } from './messages.ts'
import { OVERLAYS_BY_NAME } from './overlaysByName.ts'
import type { OverlayNodeState } from './peer.ts'
import { createInitialOverlayNodes } from './population.ts'
import { overlayProperties } from './properties.ts'
import type { OverlayBehavior } from './role.ts'
import { createOverlayBehavior } from './role.ts'
import { getOverlaySettings } from './settings.ts'

const OVERLAY_RECEIVE_PROCEDURE: PseudocodeProcedure = definePseudocodeProcedure('receive', 'n.receive(msg)', {
  duplicate: 'discard msg if it is a duplicate',
})

/**
 * Whether the network duplicates messages at random. Only then are sequence numbers needed: a query could be duplicated
 * at every hop, and its copies would multiply. A user's "duplicate" action makes only one copy.
 */
const hasNetworkDuplication = ({ network }: OverlayScenario): boolean => network.duplication > 0

/** The protocol definition for CAN, Pastry, Tapestry and Kademlia. `config.overlay` selects which one runs. */
export const overlayProtocol: LabProtocol<
  OverlayNodeState,
  OverlayMessage,
  DhtRequestTimeout,
  OverlayCommand,
  OverlayScenario
> = {
  lab: 'overlays',
  format: overlayScenarioFormat,
  suite: overlayProperties,
  listing(scenario) {
    const { listing } = OVERLAYS_BY_NAME[getOverlaySettings(scenario).overlay]
    return hasNetworkDuplication(scenario) ? [...listing, OVERLAY_RECEIVE_PROCEDURE] : listing
  },
  behavior(scenario): OverlayBehavior {
    const behavior = createOverlayBehavior(getOverlaySettings(scenario))
    if (!hasNetworkDuplication(scenario)) return behavior
    // All messages get sequence numbers, because a duplicate of an update or a multicast would trigger further
    // messages, just like a duplicate query.
    return { ...behavior, role: (address) => withDuplicateSuppression(behavior.role(address), () => true) }
  },
  initialNodes: createInitialOverlayNodes,
  instructions,
  label: formatOverlayMessage,
  result: (world) => buildDhtRunResult(world, describeNode),
  script: createDhtPreconditionChecks<OverlayNodeState>((n) => n.isMember, 'overlay'),
  checking: {
    monitors: createOverlayMonitors,
    evaluateResult: checkOverlayLookupResult,
    modelCheckSpec: () => ({ arrivesImmediately: ({ kind }) => kind === 'ack' }),
  },
  display: {
    fieldLabels: OVERLAY_FIELD_LABELS,
    bookkeeping: ['rules', 'requests', 'waiting', 'upkeep', 'underWay', 'version', 'spares', ...SEQUENCE_NUMBER_FIELDS],
    parameters(scenario) {
      const rules = getOverlaySettings(scenario)
      const overlay = OVERLAYS_BY_NAME[rules.overlay]
      const { nodes } = scenario.config
      const count = Array.isArray(nodes) ? nodes.length : nodes.count
      return {
        overlay: overlay.title,
        bits: `${rules.bits} bits`,
        nodes: formatCount(count, 'node'),
        ...overlay.parameters(rules),
      }
    },
    legend: namedIdentifiersAsResultField,
  },
}

function* instructions(
  action: OwnAction<OverlayAction> | CrashOrRecoverAllAction,
  world: World<OverlayNodeState>,
): Generator<KernelInstruction<OverlayCommand>> {
  switch (action.do) {
    case 'join':
      // A scenario may repeat a join in case the first attempt failed. Do nothing if that attempt succeeded.
      if (!isNodeCrashed(world, action.node) && world.state(action.node)?.isMember) return
      return yield* instructionsToStartDhtNode(action.node, { do: 'join', via: action.via }, world)
    case 'repair':
      for (const node of nodesTargetedByAction(action.node, world))
        yield createCommandInstruction(node, { do: 'repair', via: action.via })
      return
    case 'maintain':
      for (let i = 0; i < action.rounds; i++) yield* instructions({ do: 'repair', node: 'all' }, world)
      return
    case 'lookup':
      return yield createCommandInstruction(action.from, { do: 'lookup', key: action.key })
    default:
      yield* instructionsForCommonDhtAction(action, world)
  }
}

function describeNode(n: OverlayNodeState): object {
  const overlay = OVERLAYS_BY_NAME[n.rules.overlay]
  const keys = mapRecordValues(n.keys, ({ value }) => value)
  return { member: n.isMember, entries: overlay.contacts(n).length, ...overlay.tables(n), keys }
}

function createOverlayMonitors(world: World<OverlayNodeState>): InvariantMonitors {
  return {
    BucketsInRange: {
      afterStep(node) {
        const peer = world.state(node) as KademliaNodeState
        return peer.isMember && isNodeUp(world, node) && hasContactInWrongBucket(peer, node as DhtId)
      },
    },
  }
}
