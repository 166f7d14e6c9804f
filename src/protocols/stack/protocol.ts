import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { errorSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { LiveWorld, UserOperation, World } from '../../engine/kernel/world.ts'
import { type PartEnvelope, toPartOperation, worldOfPart } from '../../engine/parts/part.ts'
import { prefixListing } from '../../engine/parts/together.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { Answer, Question } from '../dht/answers.ts'
import { ownerOf } from '../dht/identifiers.ts'
import { CLIENT } from '../mapreduce/state.ts'
import { judge as judgeOfQuorum } from '../quorum/judgement.ts'
import type { Asked, GetResult } from '../quorum/messages.ts'
import type { StackConfig } from './config.ts'
import { fieldLabels } from './fieldLabels.ts'
import { stackFormat } from './format.ts'
import { type Handover, handoverLabel } from './handovers.ts'
import { countsOn, isUp, LAYERS, liveRing, machinesIn } from './layers.ts'
import { partListing } from './listing.ts'
import { milestones } from './milestones.ts'
import { MAPREDUCE, PART_NAMES, PARTS, type PartName, QUORUM, STORE } from './names.ts'
import { behaviour, isUpkeep, opening, population } from './nodes.ts'
import { nodesOn, PROTOCOLS, ringId } from './parts.ts'
import { givesUp, stuck, unfinished } from './progress.ts'
import { stackProperties } from './properties.ts'

/** Runs MapReduce, HDFS, Mesos, Chord and a quorum store in one kernel, on the same machines. */
export const stack: LabProtocol<unknown, PartEnvelope, unknown, unknown> = {
  lab: 'stack',
  lessonStartsAt: 'inputWritten',
  format: stackFormat,
  suite: stackProperties,
  hasMachines: true,
  bookkeeping: [
    ...PART_NAMES.flatMap((part) => PROTOCOLS[part].bookkeeping ?? []),
    'slotsAsked',
    'patience',
    'lookupTimer',
  ],
  fieldLabels,
  listing: (scenario) => PART_NAMES.flatMap((part) => prefixListing(PARTS[part], partListing(scenario, part))),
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
  behavior: behaviour,
  initialNodes: population,
  startupInstructions: opening,
  instructions,
  checkPreconditions(action, world) {
    if (action.do === 'submit')
      return PROTOCOLS.mapreduce.checkPreconditions?.(action, worldOfPart(MAPREDUCE, world)) ?? []
    const isSo =
      ['crash', 'fail', 'recover'].includes(action.do) &&
      isUp(world, action.node as string) === (action.do === 'recover')
    return isSo
      ? [
          {
            path: '',
            text: `Machine ${action.node} is already ${action.do === 'recover' ? 'running' : 'down'}.`,
          },
        ]
      : []
  },
  skipsAction: (action, world) =>
    action.do === 'submit' ? PROTOCOLS.mapreduce.skipsAction?.(action, worldOfPart(MAPREDUCE, world)) : undefined,
  evaluateResult: judge,
  hasUnfinishedWork: unfinished,
  shouldStopWaiting: givesUp,
  stuck,
  modelCheckSpec: () => ({
    allows: (action) => action.do !== 'crash',
    classifyTimer: (timer) => (['mapped', 'worked'].includes(Object(timer).kind) ? 'work' : 'periodic'),
    rules: [
      'The model checker does not try timeouts or additional crashes here. To check those cases, open each layer in its own lab.',
    ],
  }),
  label: ({ part, body, isHandover }) =>
    isHandover ? handoverLabel(body as Handover) : PROTOCOLS[part as PartName].label(body),
  isLossRoutine: ({ kind, part, body, isHandover }) =>
    isHandover
      ? isUpkeep(body)
      : kind === 'ping' ||
        (part === 'chord' && kind !== 'query' && kind !== 'notify') ||
        PROTOCOLS[part as PartName].isLossRoutine?.(body) === true,
  result,
}

function instructions(action: ScenarioAction): KernelInstruction<unknown>[] {
  if (action.do === 'submit') return [{ do: 'command', node: CLIENT, command: { do: 'submit' } }]
  if (action.do === 'get') return [{ do: 'command', node: STORE, command: { do: 'get', key: action.key } }]
  const machine = action.node as string
  const nodes = nodesOn(machine)
  if (action.do === 'recover') return nodes.map((one) => ({ do: 'recover', node: one }))
  const told = {
    says: say`${errorSegment(`Machine ${machine} crashes`)}, with its worker, datanode, Mesos agent, Chord node and replica. No layer has detected the crash yet`,
    milestone: milestones.crashMachine(machine),
  }
  return nodes.map((one) => ({
    do: 'crash',
    node: one,
    note:
      one === nodes.at(-1)
        ? told
        : {
            routine: true,
            says: say`The crash of machine ${machine} stops ${typeof one === 'number' ? 'Chord node ' : ''}${nodeSegment(one)}`,
          },
  }))
}

function judge(operation: UserOperation, world: LiveWorld<unknown>): unknown {
  // The quorum checker orders operations by their IDs, so `invoked` must count all operations of the kernel.
  if (operation.node === STORE)
    return {
      ...judgeOfQuorum(toPartOperation(QUORUM, operation), worldOfPart(QUORUM, world)),
      invoked: world.operations.length,
    }
  if (typeof operation.node !== 'number') return undefined
  return {
    ok:
      (operation.result as Answer).owner ===
      ownerOf((operation.description as Question).key, liveRing(world).map(ringId)),
  }
}

function result(world: World<unknown>): Record<string, unknown> {
  return {
    machines: machinesIn(world).map((name) => ({
      name,
      ringId: ringId(name),
      alive: isUp(world, name),
      countedOnBy: LAYERS.filter((layer) => countsOn(world, layer, name)),
    })),
    gets: world.operations.flatMap(({ node: client, description, result: answer }) => {
      const asked = description as Asked
      const { status, copy } = (answer ?? {}) as Partial<GetResult>
      return client === STORE && asked.do === 'get' && status === 'ok'
        ? { key: asked.key, count: copy ? Number(copy.value) : null, replicas: asked.replicas }
        : []
    }),
    parts: Object.fromEntries(
      PART_NAMES.map((part) => [part, PROTOCOLS[part].result(worldOfPart(PARTS[part], world))]),
    ),
  }
}
