import { prefixListingWithSubprotocol } from '../../engine/compose/composeBehaviors.ts'
import {
  type SubprotocolEnvelope,
  toSubprotocolOperation,
  worldOfSubprotocol,
} from '../../engine/compose/protocolPart.ts'
import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import { errorInSentence, nodeInSentence, say } from '../../engine/kernel/role.ts'
import type { RunningWorld, UserOperation, World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { findKeyOwner } from '../dht/identifiers.ts'
import type { DhtLookupResult, DhtOperation } from '../dht/lookupResults.ts'
import { MAPREDUCE_CLIENT } from '../mapreduce/state.ts'
import { checkQuorumOperation } from '../quorum/invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumRequest } from '../quorum/messages.ts'
import {
  MAPREDUCE_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  STACK_SUBPROTOCOL_NAMES,
  STACK_SUBPROTOCOLS,
  STORE_CLIENT_ADDRESS,
  type StackSubprotocolName,
} from './addresses.ts'
import type { StackConfig } from './config.ts'
import { stackScenarioFormat } from './format.ts'
import { formatRequestBetweenLayers, type RequestBetweenLayers } from './layerRequests.ts'
import {
  getStackMachinesInWorld,
  isMachineAliveForLayer,
  isStackMachineUp,
  liveMachinesInRingOrder,
  STACK_LAYERS,
} from './layers.ts'
import { pseudocodeForSubprotocol } from './listing.ts'
import { stackMilestones } from './milestones.ts'
import { createStackBehavior, createStackNodes, initialInstructionsForStack, isMaintenanceRequest } from './nodes.ts'
import { LAB_PROTOCOLS_IN_STACK, nodesOnMachine, ringIdOfMachineOrWord } from './parts.ts'
import { findStackStuckWork, shouldStopAwaitingRepairs, stackHasPendingWork } from './progress.ts'
import { stackProperties } from './properties.ts'

/** Display names of the state fields of all systems, and of the fields that connect them. */
const stackFieldLabels: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    STACK_SUBPROTOCOL_NAMES.flatMap((part) => Object.entries(LAB_PROTOCOLS_IN_STACK[part].display?.fieldLabels ?? {})),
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

const mapReduceScript = LAB_PROTOCOLS_IN_STACK.mapreduce.script
const mapReduceWorld = (world: World<unknown>) => worldOfSubprotocol(MAPREDUCE_SUBPROTOCOL, world)

/** Runs MapReduce, HDFS, Mesos, Chord and a quorum store in one kernel, on the same machines. */
export const stackProtocol: LabProtocol<unknown, SubprotocolEnvelope, unknown, unknown> = {
  lab: 'stack',
  format: stackScenarioFormat,
  suite: stackProperties,
  listing: (scenario) =>
    STACK_SUBPROTOCOL_NAMES.flatMap((part) =>
      prefixListingWithSubprotocol(STACK_SUBPROTOCOLS[part], pseudocodeForSubprotocol(scenario, part)),
    ),
  behavior: createStackBehavior,
  initialNodes: createStackNodes,
  instructions,
  label: ({ part, body, isHandover }) =>
    isHandover
      ? formatRequestBetweenLayers(body as RequestBetweenLayers)
      : LAB_PROTOCOLS_IN_STACK[part as StackSubprotocolName].label(body),
  result,
  script: {
    hasMachines: true,
    startupInstructions: initialInstructionsForStack,
    checkPreconditions(action, world) {
      if (action.do === 'submit') return mapReduceScript?.checkPreconditions?.(action, mapReduceWorld(world)) ?? []
      const isRedundant =
        ['crash', 'fail', 'recover'].includes(action.do) &&
        isStackMachineUp(world, action.node as string) === (action.do === 'recover')
      const status = action.do === 'recover' ? 'running' : 'down'
      return isRedundant ? [{ path: '', text: `Machine ${action.node} is already ${status}.` }] : []
    },
    skipsAction: (action, world) =>
      action.do === 'submit' ? mapReduceScript?.skipsAction?.(action, mapReduceWorld(world)) : undefined,
  },
  progress: {
    hasUnfinishedWork: stackHasPendingWork,
    shouldStopWaiting: shouldStopAwaitingRepairs,
    stuck: findStackStuckWork,
  },
  checking: {
    evaluateResult: checkOperation,
    modelCheckSpec: () => ({
      allows: (action) => action.do !== 'crash',
      classifyTimer: (timer) => (['mapped', 'worked'].includes(Object(timer).kind) ? 'work' : 'periodic'),
      rules: [
        'The model checker does not try timeouts or additional crashes here. To check those cases, open each layer in its own lab.',
      ],
    }),
  },
  narration: {
    lessonStartsAt: 'inputWritten',
    isLossRoutine: ({ kind, part, body, isHandover }) =>
      isHandover
        ? isMaintenanceRequest(body)
        : kind === 'ping' ||
          (part === 'chord' && kind !== 'query' && kind !== 'notify') ||
          LAB_PROTOCOLS_IN_STACK[part as StackSubprotocolName].narration?.isLossRoutine?.(body) === true,
  },
  display: {
    bookkeeping: [
      ...STACK_SUBPROTOCOL_NAMES.flatMap((part) => LAB_PROTOCOLS_IN_STACK[part].display?.bookkeeping ?? []),
      'slotsAsked',
      'patience',
      'lookupTimer',
    ],
    fieldLabels: stackFieldLabels,
    parameters({ config }) {
      const { machines, parts } = config as StackConfig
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

function instructions(action: ScenarioAction): KernelInstruction<unknown>[] {
  if (action.do === 'submit') return [createCommandInstruction(MAPREDUCE_CLIENT, { do: 'submit' })]
  if (action.do === 'get') return [createCommandInstruction(STORE_CLIENT_ADDRESS, { do: 'get', key: action.key })]
  const machine = action.node as string
  const nodes = nodesOnMachine(machine)
  if (action.do === 'recover') return nodes.map((node) => ({ do: 'recover', node }))
  const crashNote = {
    says: say`${errorInSentence(`Machine ${machine} crashes`)}, with its worker, datanode, Mesos agent, Chord node and replica. No layer has detected the crash yet`,
    milestone: stackMilestones.crashMachine(machine),
  }
  return nodes.map((node) => ({
    do: 'crash',
    node,
    note:
      node === nodes.at(-1)
        ? crashNote
        : {
            routine: true,
            says: say`The crash of machine ${machine} stops ${typeof node === 'number' ? 'Chord node ' : ''}${nodeInSentence(node)}`,
          },
  }))
}

function checkOperation(operation: UserOperation, world: RunningWorld<unknown>): unknown {
  // The quorum checker uses `invoked`, the number of operations started so far, to compare with operation IDs. The IDs
  // are shared by all systems, so `invoked` must count the operations of all systems.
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

function result(world: World<unknown>): Record<string, unknown> {
  return {
    machines: getStackMachinesInWorld(world).map((name) => ({
      name,
      ringId: ringIdOfMachineOrWord(name),
      alive: isStackMachineUp(world, name),
      countedOnBy: STACK_LAYERS.filter((layer) => isMachineAliveForLayer(world, layer, name)),
    })),
    gets: world.operations.flatMap(({ node: client, description, result: answer }) => {
      const request = description as QuorumRequest
      const { status, copy } = (answer ?? {}) as Partial<QuorumGetResult>
      return client === STORE_CLIENT_ADDRESS && request.do === 'get' && status === 'ok'
        ? { key: request.key, count: copy ? Number(copy.value) : null, replicas: request.replicas }
        : []
    }),
    parts: Object.fromEntries(
      STACK_SUBPROTOCOL_NAMES.map((part) => [
        part,
        LAB_PROTOCOLS_IN_STACK[part].result(worldOfSubprotocol(STACK_SUBPROTOCOLS[part], world)),
      ]),
    ),
  }
}
