import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { RunningWorld, UserOperation, World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { getOrCompute } from '../collections.ts'
import { SEQUENCE_NUMBER_FIELDS, withDuplicateSuppression } from '../dht/duplicateSuppression.ts'
import { namedIdentifiersAsResultField } from '../dht/hashedNames.ts'
import { type DhtId, inHalfOpenInterval } from '../dht/identifiers.ts'
import {
  instructionsForCommonDhtAction,
  instructionsToStartDhtNode,
  liveDhtNodes,
  nodesTargetedByAction,
} from '../dht/liveNodes.ts'
import { buildDhtRunResult, type DhtLookupResult } from '../dht/lookupResults.ts'
import { createDhtPreconditionChecks } from '../dht/preconditions.ts'
import type { CrashOrRecoverAllAction } from '../dht/schema.ts'
import { repairRingAfterChange } from './autoRepair.ts'
import { chordProperties } from './checks/properties.ts'
import { ChordRingTopology } from './checks/ringTopology.ts'
import type { ChordAction, ChordScenario } from './config.ts'
import { chordFieldLabels } from './fieldLabels.ts'
import { chordScenarioFormat } from './format.ts'
import { createInitialChordNodes } from './initialNodes.ts'
import { createChordPseudocode } from './listing.ts'
import {
  type ChordCommand,
  type ChordMessage,
  type ChordQuery,
  type ChordState,
  type ChordTimer,
  formatChordMessageLabel,
} from './messages.ts'
import { createChordModelCheckSpec } from './modelCheckSpec.ts'
import { withManualMaintenanceAwaited } from './node/awaitedMaintenance.ts'
import { isMultiHopChordMessage, isPeriodicMaintenanceMessage } from './node/requests.ts'
import { createChordNodeRole } from './node/role.ts'
import { rejoinStrandedNodes } from './rejoinStrandedNodes.ts'
import { chordSettingsOf, phasesOfMaintenanceRound } from './settings.ts'
import { stabilizeAfterJoin } from './stabilizeAfterJoin.ts'
import { emptyChordState, successorListOf } from './state.ts'

const VARIANTS = {
  lecture: 'the protocol from the slides',
  paper: 'the protocol from the 2003 paper',
  corrected: 'Zave’s corrected protocol',
} as const
const ROUTINGS = { successor: 'routing by successors', finger: 'routing by finger tables' } as const
const FINGER_RULES = { beforeKey: 'fingers before the key', atMostKey: 'fingers at or before the key' } as const
const MODES = { recursive: 'recursive lookups', iterative: 'iterative lookups' } as const

/** Returns a short description of each Chord parameter that a user can set. */
function describeChordParameters(scenario: ChordScenario): Record<string, string> {
  const { bits, variant, routing, mode, successors, replicas, fingerRule, firstFinger } = chordSettingsOf(scenario)
  const { virtualNodes, autoRepair } = scenario.config
  return {
    bits: `m = ${bits}`,
    variant: VARIANTS[variant],
    routing: ROUTINGS[routing],
    fingerRule: FINGER_RULES[fingerRule],
    firstFinger: `fingers numbered from ${firstFinger}`,
    mode: MODES[mode],
    autoRepair: autoRepair ? 'automatic repair' : 'no automatic repair',
    successors: `${formatCount(successors, 'successor')} per node`,
    replicas: `${formatCount(replicas, 'replica')} per key`,
    virtualNodes: `${virtualNodes} virtual ${virtualNodes === 1 ? 'node' : 'nodes'} per machine`,
  }
}

/** Up to this many nodes, every lookup result is checked against the whole ring. */
const MAX_NODES_FOR_FULL_CHECK = 2048

/**
 * Whether the node that answered owns the key (slide 9). The first live member at or after the key is always a correct
 * answer, even if a crash has broken the ring. If that member is still joining, so that it is not yet on the cycle of
 * successor pointers, the next node on that cycle is a correct answer too.
 */
function isAnsweredByCorrectOwner(operation: UserOperation, world: RunningWorld<ChordState>): boolean {
  const { key } = operation.description as Pick<ChordQuery, 'key'>
  const { owner } = operation.result as DhtLookupResult
  if (owner === null) return false
  if (world.addresses.length > MAX_NODES_FOR_FULL_CHECK && ownsByLocalPointers(owner, key, world)) return true
  const ring = ringOf(world)
  return owner === ring.members.atOrAfter(key) || owner === ring.owner(key)
}

/**
 * Whether `owner` and its predecessor point to each other and the key lies between them. If so, `owner` owns the key,
 * unless the ring has split. On a large ring, this cheap test avoids a full check for most lookup results.
 */
function ownsByLocalPointers(owner: DhtId, key: DhtId, world: World<ChordState>): boolean {
  const predecessor = world.state(owner)?.predecessor ?? null
  if (predecessor === null || !isNodeUp(world, owner) || !isNodeUp(world, predecessor)) return false
  return world.state(predecessor)?.successor === owner && inHalfOpenInterval(key, predecessor, owner)
}

/** The cached ring of each run, and the step count at which it was last updated. */
const rings = new WeakMap<RunningWorld<ChordState>, { readonly ring: ChordRingTopology; steps: number }>()

/** Returns the current ring. Updates only the nodes that have taken a step since the last check. */
function ringOf(world: RunningWorld<ChordState>): ChordRingTopology {
  const known = getOrCompute(rings, world, () => ({ ring: new ChordRingTopology(world), steps: world.steps }))
  for (const address of world.touchedSince(known.steps)) {
    known.ring.updateNode(address as DhtId, isNodeUp(world, address), world.state(address) as ChordState)
  }
  known.steps = world.steps
  return known.ring
}

export const chordProtocol: LabProtocol<ChordState, ChordMessage, ChordTimer, ChordCommand, ChordScenario> = {
  lab: 'chord',
  format: chordScenarioFormat,
  recordedSteps: 600_000,
  suite: chordProperties,
  listing: (scenario) => createChordPseudocode(chordSettingsOf(scenario), scenario.actions),
  behavior(scenario) {
    const settings = chordSettingsOf(scenario)
    let role = createChordNodeRole(settings)
    if (settings.periods !== undefined) role = withManualMaintenanceAwaited(role)
    if (scenario.network.duplication > 0) role = withDuplicateSuppression(role, isMultiHopChordMessage)
    return {
      role: () => role,
      ...(settings.periods && { isBackground: isPeriodicMaintenanceMessage }),
      spawn: (_, { do: verb }) => (verb === 'join' || verb === 'create' ? emptyChordState() : undefined),
    }
  },
  initialNodes: (scenario, workload) => createInitialChordNodes(scenario.config, workload),
  instructions,
  label: formatChordMessageLabel,
  result: (world) =>
    buildDhtRunResult(world, (n) => {
      const { successor, predecessor, fingers, keys } = n
      return { successor, predecessor, successors: successorListOf(n), fingers, keys }
    }),
  script: {
    *startupInstructions(scenario, world) {
      if (chordSettingsOf(scenario).periods === undefined) return
      for (const node of world.addresses) yield createCommandInstruction(node, { do: 'start' })
    },
    *followUp(action, world, { config }) {
      yield* stabilizeAfterJoin(action, world, config)
      yield* rejoinStrandedNodes(action, world, config)
      yield* repairRingAfterChange(action, world, config)
    },
    ...createDhtPreconditionChecks<ChordState>((n) => n.successor !== null, 'ring'),
  },
  checking: {
    evaluateResult: (operation, world) => ({ ok: isAnsweredByCorrectOwner(operation, world) }),
    modelCheckSpec: createChordModelCheckSpec,
  },
  display: {
    bookkeeping: ['waiting', 'unanswered', 'requests', 'deferred', 'periodic', 'nextFinger', ...SEQUENCE_NUMBER_FIELDS],
    fieldLabels: chordFieldLabels,
    parameters: describeChordParameters,
    legend: namedIdentifiersAsResultField,
  },
}

function* instructions(
  action: OwnAction<ChordAction> | CrashOrRecoverAllAction,
  world: World<ChordState>,
  scenario: ChordScenario,
): Generator<KernelInstruction<ChordCommand>> {
  switch (action.do) {
    case 'join':
      return yield* instructionsToStartDhtNode(action.node, { do: 'join', via: action.via }, world, action.via)
    case 'create':
      return yield* instructionsToStartDhtNode(action.node, { do: 'create' }, world)
    case 'stabilize':
    case 'reconcile':
    case 'update':
    case 'fixFingers':
    case 'checkPredecessor':
    case 'leave':
      for (const node of nodesTargetedByAction(action.node, world))
        yield createCommandInstruction(node, { do: action.do })
      return

    case 'maintain': {
      const parts = phasesOfMaintenanceRound(chordSettingsOf(scenario))
      for (let i = 0; i < action.rounds; i++) {
        for (const part of parts) {
          for (const node of liveDhtNodes(world)) {
            for (const verb of part) yield createCommandInstruction(node, { do: verb })
          }
        }
      }
      return
    }
    case 'lookup': {
      const { key, routing } = action
      return yield createCommandInstruction(action.from, { do: 'lookup', key, ...(routing && { routing }) })
    }
    default:
      yield* instructionsForCommonDhtAction(action, world)
  }
}
