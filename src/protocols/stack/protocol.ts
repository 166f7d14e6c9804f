import { prefixListing } from '../../engine/compose/composeBehaviors.ts'
import { type PartEnvelope, toPartOperation, worldOfPart } from '../../engine/compose/protocolPart.ts'
import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { commandTo } from '../../engine/kernel/instruction.ts'
import { errorSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { LiveWorld, UserOperation, World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { findKeyOwner } from '../dht/identifiers.ts'
import type { DhtLookupResult, DhtOperation } from '../dht/lookupResults.ts'
import { MAPREDUCE_CLIENT } from '../mapreduce/state.ts'
import { checkQuorumOperation } from '../quorum/invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumRequest } from '../quorum/messages.ts'
import {
  MAPREDUCE_PART,
  QUORUM_PART,
  STACK_PART_NAMES,
  STACK_PARTS,
  STORE_CLIENT,
  type StackPartName,
} from './addresses.ts'
import type { StackConfig } from './config.ts'
import { stackFormat } from './format.ts'
import { formatLayerRequest, type LayerRequest } from './layerRequests.ts'
import {
  isStackMachineUp,
  layerConsidersAlive,
  liveMachinesInRingOrder,
  STACK_LAYERS,
  stackMachinesIn,
} from './layers.ts'
import { stackPartListing } from './listing.ts'
import { stackMilestones } from './milestones.ts'
import { createStackBehavior, createStackNodes, isMaintenanceRequest, stackStartInstructions } from './nodes.ts'
import { nodesOnMachine, STACK_PART_PROTOCOLS, stackRingId } from './parts.ts'
import { diagnoseStackStuck, shouldStopAwaitingRepairs, stackHasPendingWork } from './progress.ts'
import { stackProperties } from './properties.ts'

/** Display names of the state fields of all layers, and of the fields that the stack adds. */
const stackFieldLabels: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    STACK_PART_NAMES.flatMap((part) => Object.entries(STACK_PART_PROTOCOLS[part].display?.fieldLabels ?? {})),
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

/** Runs MapReduce, HDFS, Mesos, Chord and a quorum store in one kernel, on the same machines. */
export const stackProtocol: LabProtocol<unknown, PartEnvelope, unknown, unknown> = {
  lab: 'stack',
  format: stackFormat,
  suite: stackProperties,
  listing: (scenario) =>
    STACK_PART_NAMES.flatMap((part) => prefixListing(STACK_PARTS[part], stackPartListing(scenario, part))),
  behavior: createStackBehavior,
  initialNodes: createStackNodes,
  instructions,
  label: ({ part, body, isHandover }) =>
    isHandover ? formatLayerRequest(body as LayerRequest) : STACK_PART_PROTOCOLS[part as StackPartName].label(body),
  result,
  script: {
    hasMachines: true,
    startupInstructions: stackStartInstructions,
    checkPreconditions(action, world) {
      if (action.do === 'submit')
        return (
          STACK_PART_PROTOCOLS.mapreduce.script?.checkPreconditions?.(action, worldOfPart(MAPREDUCE_PART, world)) ?? []
        )
      const isRedundant =
        ['crash', 'fail', 'recover'].includes(action.do) &&
        isStackMachineUp(world, action.node as string) === (action.do === 'recover')
      return isRedundant
        ? [
            {
              path: '',
              text: `Machine ${action.node} is already ${action.do === 'recover' ? 'running' : 'down'}.`,
            },
          ]
        : []
    },
    skipsAction: (action, world) =>
      action.do === 'submit'
        ? STACK_PART_PROTOCOLS.mapreduce.script?.skipsAction?.(action, worldOfPart(MAPREDUCE_PART, world))
        : undefined,
  },
  progress: {
    hasUnfinishedWork: stackHasPendingWork,
    shouldStopWaiting: shouldStopAwaitingRepairs,
    stuck: diagnoseStackStuck,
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
          STACK_PART_PROTOCOLS[part as StackPartName].narration?.isLossRoutine?.(body) === true,
  },
  display: {
    bookkeeping: [
      ...STACK_PART_NAMES.flatMap((part) => STACK_PART_PROTOCOLS[part].display?.bookkeeping ?? []),
      'slotsAsked',
      'patience',
      'lookupTimer',
    ],
    fieldLabels: stackFieldLabels,
    parameters({ config }) {
      const {
        machines,
        parts: {
          mapreduce,
          quorum: { n, w, r },
        },
      } = config as StackConfig
      return {
        machines: `${machines.count} machines`,
        replication: `replication factor ${mapreduce.replication}`,
        N: `N = ${n}`,
        W: `W = ${w}`,
        R: `R = ${r}`,
      }
    },
  },
}

function instructions(action: ScenarioAction): KernelInstruction<unknown>[] {
  if (action.do === 'submit') return [commandTo(MAPREDUCE_CLIENT, { do: 'submit' })]
  if (action.do === 'get') return [commandTo(STORE_CLIENT, { do: 'get', key: action.key })]
  const machine = action.node as string
  const nodes = nodesOnMachine(machine)
  if (action.do === 'recover') return nodes.map((node) => ({ do: 'recover', node }))
  const crashNote = {
    says: say`${errorSegment(`Machine ${machine} crashes`)}, with its worker, datanode, Mesos agent, Chord node and replica. No layer has detected the crash yet`,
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
            says: say`The crash of machine ${machine} stops ${typeof node === 'number' ? 'Chord node ' : ''}${nodeSegment(node)}`,
          },
  }))
}

function checkOperation(operation: UserOperation, world: LiveWorld<unknown>): unknown {
  // The quorum checker orders operations by their IDs, so `invoked` must count all operations of the kernel.
  if (operation.node === STORE_CLIENT)
    return {
      ...checkQuorumOperation(toPartOperation(QUORUM_PART, operation), worldOfPart(QUORUM_PART, world)),
      invoked: world.operations.length,
    }
  if (typeof operation.node !== 'number') return undefined
  return {
    ok:
      (operation.result as DhtLookupResult).owner ===
      findKeyOwner((operation.description as DhtOperation).key, liveMachinesInRingOrder(world).map(stackRingId)),
  }
}

function result(world: World<unknown>): Record<string, unknown> {
  return {
    machines: stackMachinesIn(world).map((name) => ({
      name,
      ringId: stackRingId(name),
      alive: isStackMachineUp(world, name),
      countedOnBy: STACK_LAYERS.filter((layer) => layerConsidersAlive(world, layer, name)),
    })),
    gets: world.operations.flatMap(({ node: client, description, result: answer }) => {
      const request = description as QuorumRequest
      const { status, copy } = (answer ?? {}) as Partial<QuorumGetResult>
      return client === STORE_CLIENT && request.do === 'get' && status === 'ok'
        ? { key: request.key, count: copy ? Number(copy.value) : null, replicas: request.replicas }
        : []
    }),
    parts: Object.fromEntries(
      STACK_PART_NAMES.map((part) => [part, STACK_PART_PROTOCOLS[part].result(worldOfPart(STACK_PARTS[part], world))]),
    ),
  }
}
