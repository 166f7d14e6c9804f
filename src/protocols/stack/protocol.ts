import { namespaceSubprotocolPseudocode } from '../../engine/compose/composeBehaviors.ts'
import {
  type SubprotocolEnvelope,
  toSubprotocolOperation,
  worldOfSubprotocol,
} from '../../engine/compose/protocolPart.ts'
import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { RunningWorld, UserOperation, World } from '../../engine/kernel/world.ts'
import { isAction } from '../../engine/run/commonActions.ts'
import type { FieldLabels, LabProtocol } from '../../engine/run/protocol.ts'
import { createRecord } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { findKeyOwner } from '../dht/identifiers.ts'
import type { DhtLookupResult, DhtOperation } from '../dht/lookupResults.ts'
import { MAPREDUCE_CLIENT } from '../mapreduce/state.ts'
import { checkQuorumOperation } from '../quorum/invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumRequest } from '../quorum/messages.ts'
import {
  MAPREDUCE_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  STORE_CLIENT_ADDRESS,
  SUBPROTOCOL_NAMES,
  SUBPROTOCOLS_BY_NAME,
  type SubprotocolName,
} from './addresses.ts'
import type { CombinedSystemsAction, CombinedSystemsScenario } from './config.ts'
import type { CombinedSystemsFact } from './facts.ts'
import { combinedSystemsScenarioFormat } from './format.ts'
import { formatRequestBetweenLayers, type RequestBetweenLayers } from './layerRequests.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  isMachineUp,
  layerConsidersMachineAlive,
  liveMachinesInRingOrder,
  machineNamesInWorld,
} from './layers.ts'
import { pseudocodeForSubprotocol } from './listing.ts'
import { createCombinedSystemsBehavior, createCombinedSystemsNodes, instructionsToStartLayers } from './nodes.ts'
import { nodeAddressesOnMachine, PROTOCOLS_BY_LAYER, ringIdOfMachineOrWord } from './parts.ts'
import { anyLayerHasPendingWork, shouldStopAwaitingRepairs } from './progress.ts'
import { combinedSystemsProperties } from './properties.ts'

/** Display names of the state fields of all systems, and of the fields that connect them. */
const stackFieldLabels: FieldLabels = {
  ...Object.fromEntries(
    SUBPROTOCOL_NAMES.flatMap((part) => Object.entries(PROTOCOLS_BY_LAYER[part].display?.fieldLabels ?? {})),
  ),
  slots: 'Mesos allocations',
  slotsAsked: 'resource requests',
  patience: 'job timeout',
  errands: 'queued requests',
  postponed: 'postponed writes',
  lookupTimer: 'lookup timer',
  entry: 'node where lookups start',
  neighbours: 'neighbors',
}

const mapReduceScript = PROTOCOLS_BY_LAYER.mapreduce.script
const mapReduceWorld = (world: World) => worldOfSubprotocol(MAPREDUCE_SUBPROTOCOL, world)

/** Runs MapReduce, HDFS, Mesos, Chord and a quorum store in one kernel, on the same machines. */
export const combinedSystemsProtocol: LabProtocol<
  unknown,
  SubprotocolEnvelope,
  unknown,
  unknown,
  CombinedSystemsScenario
> = {
  lab: 'stack',
  format: combinedSystemsScenarioFormat,
  suite: combinedSystemsProperties,
  listing: (scenario) =>
    SUBPROTOCOL_NAMES.flatMap((part) =>
      namespaceSubprotocolPseudocode(SUBPROTOCOLS_BY_NAME[part], pseudocodeForSubprotocol(scenario, part)),
    ),
  behavior: createCombinedSystemsBehavior,
  initialNodes: createCombinedSystemsNodes,
  instructions,
  label: ({ part, body, isHandover }) =>
    isHandover
      ? formatRequestBetweenLayers(body as RequestBetweenLayers)
      : PROTOCOLS_BY_LAYER[part as SubprotocolName].label(body),
  result,
  script: {
    hasMachines: true,
    startupInstructions: instructionsToStartLayers,
    checkPreconditions(action, world) {
      if (action.do === 'submit') return mapReduceScript?.checkPreconditions?.(action, mapReduceWorld(world)) ?? []
      const isRedundant =
        isAction(action, 'crash', 'recover') && isMachineUp(world, String(action.node)) === (action.do === 'recover')
      const status = action.do === 'recover' ? 'running' : 'down'
      return isRedundant ? [{ path: '', text: `Machine ${action.node} is already ${status}.` }] : []
    },
    skipsAction: (action, world) =>
      action.do === 'submit' ? mapReduceScript?.skipsAction?.(action, mapReduceWorld(world)) : undefined,
  },
  progress: {
    hasUnfinishedWork: anyLayerHasPendingWork,
    shouldStopWaiting: shouldStopAwaitingRepairs,
  },
  checking: {
    evaluateResult: checkOperation,
    modelCheckSpec: () => ({
      allows: (action) => action.do !== 'crash',
      classifyTimer: (timer) => (['mapped', 'worked'].includes(String(fieldsOf(timer).kind)) ? 'work' : 'periodic'),
      rules: [
        'The model checker does not try timeouts or additional crashes here. To check those cases, open each layer on its own page.',
      ],
    }),
  },
  display: {
    bookkeeping: [
      ...SUBPROTOCOL_NAMES.flatMap((part) => PROTOCOLS_BY_LAYER[part].display?.bookkeeping ?? []),
      'slotsAsked',
      'patience',
      'lookupTimer',
    ],
    fieldLabels: stackFieldLabels,
    parameters({ config }) {
      const { machines, parts } = config
      const { n, w, r } = parts.quorum
      return {
        machines: `${machines.count} machines`,
        replication: `replication factor ${parts.mapreduce.replication}`,
        N: `N = ${n}`,
        W: `W = ${w}`,
        R: `R = ${r}`,
      }
    },
  },
}

function instructions(action: CombinedSystemsAction): KernelInstruction<unknown>[] {
  if (action.do === 'submit') return [createCommandInstruction(MAPREDUCE_CLIENT, { do: 'submit' })]
  if (action.do === 'get') return [createCommandInstruction(STORE_CLIENT_ADDRESS, { do: 'get', key: action.key })]
  const machine = String(action.node)
  const nodes = nodeAddressesOnMachine(machine)
  if (action.do === 'recover') return nodes.map((node) => ({ do: 'recover', node }))
  return nodes.map((node) => {
    const fact: CombinedSystemsFact = { kind: 'machineCrashed', machine, isLastNode: node === nodes.at(-1) }
    return { do: 'crash', node, fact, hasMoreCrashes: !fact.isLastNode }
  })
}

function checkOperation(operation: UserOperation, world: RunningWorld<unknown>): unknown {
  // `invoked` is the number of operations started so far, and the quorum checker compares it with operation IDs. All
  // systems take their IDs from one sequence, so `invoked` must count the operations of all systems.
  if (operation.node === STORE_CLIENT_ADDRESS)
    return {
      ...checkQuorumOperation(
        toSubprotocolOperation(QUORUM_SUBPROTOCOL, operation),
        worldOfSubprotocol(QUORUM_SUBPROTOCOL, world),
      ),
      invoked: world.operations.length,
    }
  if (typeof operation.node !== 'number') return undefined
  const { key } = operation.description as DhtOperation
  const ring = liveMachinesInRingOrder(world).map(ringIdOfMachineOrWord)
  return { ok: (operation.result as DhtLookupResult).owner === findKeyOwner(key, ring) }
}

function result(world: World): Record<string, unknown> {
  return {
    machines: machineNamesInWorld(world).map((name) => ({
      name,
      ringId: ringIdOfMachineOrWord(name),
      alive: isMachineUp(world, name),
      countedOnBy: COMBINED_SYSTEMS_LAYERS.filter((layer) => layerConsidersMachineAlive(world, layer, name)),
    })),
    gets: world.operations.flatMap(({ node: client, description, result: answer }) => {
      const request = description as QuorumRequest
      const { status, copy } = (answer ?? {}) as Partial<QuorumGetResult>
      return client === STORE_CLIENT_ADDRESS && request.do === 'get' && status === 'ok'
        ? { key: request.key, count: copy ? Number(copy.value) : null, replicas: request.replicas }
        : []
    }),
    parts: createRecord(SUBPROTOCOL_NAMES, (part) =>
      PROTOCOLS_BY_LAYER[part].result(worldOfSubprotocol(SUBPROTOCOLS_BY_NAME[part], world)),
    ),
  }
}
