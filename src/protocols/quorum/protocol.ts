import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { ProtocolBehavior } from '../../engine/kernel/role.ts'
import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { createLatencySampler } from '../../engine/network/latency.ts'
import type { InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { createQuorumClientRole } from './client/clientRole.ts'
import type { QuorumAction, QuorumConfig, QuorumScenario } from './config.ts'
import { quorumFieldLabels } from './fieldLabels.ts'
import { quorumScenarioFormat } from './format.ts'
import { hasHintToDeliver } from './hintedHandoff.ts'
import { checkQuorumOperation, didOperationSucceed, quorumRequestOf } from './invariants/checkOperation.ts'
import { areLatestPutsOnWriteQuorum, selectPutsForReplicaCountCheck } from './invariants/invariantInput.ts'
import { quorumProperties } from './invariants/properties.ts'
import { createQuorumPseudocode } from './listing.ts'
import {
  formatQuorumMessage,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumNodeState,
  type QuorumTimer,
} from './messages.ts'
import { createQuorumModelCheckSpec } from './modelCheckSpec.ts'
import { clientNamesInAction, createInitialQuorumNodes, createQuorumClientState } from './population.ts'
import { createQuorumReplicaRole } from './replica.ts'
import { buildQuorumResult } from './result.ts'
import { createLeaderBasedReplicaRole } from './scheme/leader.ts'
import { createQuorumSettings } from './settings.ts'

const SCHEMES = { quorum: 'quorum consensus', leader: 'a leader', everyone: 'unordered writes' } as const
const READS = {
  none: 'no read repair',
  asyncRepair: 'asynchronous read repair',
  blockingRepair: 'blocking read repair',
  writeBack: 'write-back',
} as const
const VERSIONS = { timestamp: 'timestamps', vectorClock: 'vector clocks' } as const
const UNREACHABLE = { refuse: 'failing without a quorum', answerLocal: 'responding without a quorum' } as const

/**
 * Returns the display text of each parameter of a quorum scenario. Omits the parameters that the scheme does not use.
 */
function describeQuorumParameters({ config }: QuorumScenario): Record<string, string> {
  const { n, w, r, scheme, ackAfter, read, versions, sloppy, hintedHandoff, unreachable, legs } = config
  const W = legs.W
  const writeDelay_ms = typeof W === 'object' && W.kind === 'exponential' ? W.mean : W
  return {
    scheme: SCHEMES[scheme],
    N: `N = ${n}`,
    ...(scheme === 'leader' ? { F: `F = ${Math.min(ackAfter, n - 1)}` } : { W: `W = ${w}`, R: `R = ${r}` }),
    ...(scheme === 'quorum' && {
      versions: VERSIONS[versions],
      read: READS[read],
      silent: describeFailureHandling(sloppy, hintedHandoff),
      unreachable: UNREACHABLE[unreachable],
    }),
    ...(typeof writeDelay_ms === 'number' && { writes: `a write delay of ${writeDelay_ms} ms` }),
  }
}

function describeFailureHandling(sloppy: boolean, hintedHandoff: boolean): string {
  if (!sloppy) return hintedHandoff ? 'hinted handoff' : 'strict quorums'
  return hintedHandoff ? 'sloppy quorums and hinted handoff' : 'sloppy quorums'
}

export const quorumProtocol: LabProtocol<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumCommand, QuorumScenario> = {
  lab: 'quorum',
  format: quorumScenarioFormat,
  suite: quorumProperties,
  listing: ({ config, actions }) => createQuorumPseudocode(config, new Set(actions.map((action) => action.do))),
  behavior: createBehavior,
  initialNodes: (scenario) => createInitialQuorumNodes(scenario.config, scenario.actions),
  instructions,
  label: formatQuorumMessage,
  result: buildQuorumResult,
  script: { startupInstructions: opening, checkPreconditions: checkQuorumPreconditions },
  progress: { hasUnfinishedWork: hasHintToDeliver },
  checking: {
    monitors: createQuorumInvariantMonitors,
    modelCheckSpec: createQuorumModelCheckSpec,
    evaluateResult: checkQuorumOperation,
  },
  display: { fieldLabels: quorumFieldLabels, parameters: describeQuorumParameters },
}

type QuorumBehavior = ProtocolBehavior<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumCommand>

function createBehavior(scenario: QuorumScenario): QuorumBehavior {
  const config = scenario.config
  const replicas = new Set<unknown>(config.nodes)
  const quorum = createQuorumSettings(config, pseudocodeMutationsOf(scenario))
  const client = createQuorumClientRole(quorum)
  const replica = quorum.scheme === 'leader' ? createLeaderBasedReplicaRole(quorum) : createQuorumReplicaRole(quorum)
  return {
    role: (address) => (replicas.has(address) ? replica : client) as ReturnType<QuorumBehavior['role']>,
    spawn: (_, { do: verb }) =>
      verb === 'put' || verb === 'get' || verb === 'skew' ? createQuorumClientState() : undefined,
    transit: createMessageDelay(config),
    isBackground,
  }
}

/** If periodic anti-entropy is enabled, every replica schedules it at the start of the run. */
function opening({ config }: QuorumScenario): KernelInstruction<QuorumCommand>[] {
  const { antiEntropy_s, nodes } = config
  return antiEntropy_s === undefined ? [] : nodes.map((node) => createCommandInstruction(node, { do: 'schedule' }))
}

/** Whether a message is background traffic between replicas, which no client waits for. */
function isBackground(message: QuorumMessage): boolean {
  return message.kind === 'handoff' || message.kind === 'handedOff' || ('periodic' in message && message.periodic)
}

/**
 * Maps each kind of message to its delay setting in `config.legs`: write (W), acknowledgment (A), read (R) or response
 * (S). Messages between replicas have no such setting.
 */
const LEGS: Readonly<Partial<Record<QuorumMessage['kind'], keyof QuorumConfig['legs']>>> = {
  write: 'W',
  repair: 'W',
  ack: 'A',
  refused: 'A',
  read: 'R',
  answer: 'S',
}

/**
 * Returns the function that draws a message's delay. The scenario can set separate delays for writes, acknowledgments,
 * reads and responses (`legs`). Any other message uses the network's latency.
 */
function createMessageDelay({ legs }: QuorumConfig): NonNullable<QuorumBehavior['transit']> {
  const samplers = new Map(
    Object.entries(legs).flatMap(([leg, latency]) =>
      latency === undefined ? [] : [[leg, createLatencySampler(latency)] as const],
    ),
  )
  return ({ kind }, network) => {
    const sampler = samplers.get(LEGS[kind] ?? '')
    return sampler === undefined ? network.delay() : network.draw(sampler)
  }
}

function instructions(
  action: OwnAction<QuorumAction>,
  world: World<QuorumNodeState>,
): KernelInstruction<QuorumCommand>[] {
  switch (action.do) {
    case 'put': {
      const { client, key, value, beside, w } = action
      const command = { do: 'put', key, value, now_us: world.now_us, ...(w && { level: w }) } as const
      return [{ do: 'command', node: client, command, beside }]
    }
    case 'get': {
      const { client, key, from, beside, r } = action
      const command = { do: 'get', key, from: [...(from ?? [])], ...(r && { level: r }) } as const
      return [{ do: 'command', node: client, command, beside }]
    }
    case 'refuse':
      return [createCommandInstruction(action.node, { do: 'refuse', count: action.count })]
    case 'wipe':
      return [createCommandInstruction(action.node, { do: 'wipe' })]
    case 'antiEntropy':
      return [createCommandInstruction(action.node, { do: 'antiEntropy', with: action.with })]
    case 'clockSkew':
      return [createCommandInstruction(action.node, { do: 'skew', skew_us: millisecondsToMicroseconds(action.ms) })]
  }
}

/** Returns the reasons why a manual action cannot be performed in the current state. */
function checkQuorumPreconditions(action: QuorumAction, world: World<QuorumNodeState>): ValidationError[] {
  const [client] = clientNamesInAction(action)
  const name = client ?? action.node
  if (name === undefined) return []
  const status = world.status(name)
  const errorWith = (text: string): ValidationError[] => [{ path: '', text }]
  // A client with a new name is created by its first action.
  if (status === undefined) return client === undefined ? errorWith(`There is no node ${name} at this step.`) : []
  if (action.do === 'antiEntropy' && world.state(action.with)?.role !== 'replica')
    return errorWith(`${action.with} is not a replica.`)
  if (action.do === 'recover')
    return status === 'crashed' ? [] : errorWith(`Node ${name} cannot recover, because it has not crashed.`)
  return status === 'up' ? [] : errorWith(`Node ${name} is down at this step.`)
}

function createQuorumInvariantMonitors(world: World<QuorumNodeState>): InvariantMonitors {
  /** For each key, the acknowledged puts that `EveryPutOnWReplicas` must check. */
  const latestByKey = new Map<string, UserOperation[]>()

  const lacksReplicas = (key: string): boolean => !areLatestPutsOnWriteQuorum(latestByKey.get(key) ?? [], world)

  return {
    EveryPutOnWReplicas: {
      afterReturn(operation) {
        const { do: verb, key } = quorumRequestOf(operation)
        if (verb !== 'put' || !didOperationSucceed(operation)) return false
        latestByKey.set(key, selectPutsForReplicaCountCheck(latestByKey.get(key) ?? [], operation))
        return lacksReplicas(key)
      },
      afterStep(node, input) {
        if (world.state(node)?.role !== 'replica') return false
        // If the step handled a message about one key, only that key's stored value can have changed. Otherwise, check
        // all keys.
        const { key } = fieldsOf<{ key?: string }>(input)
        return key === undefined ? [...latestByKey.keys()].some(lacksReplicas) : lacksReplicas(key)
      },
    },
  }
}
