import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { commandTo } from '../../engine/kernel/instruction.ts'
import type { Behavior } from '../../engine/kernel/role.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { latencySampler } from '../../engine/network/latency.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createQuorumClientRole } from './client/clientRole.ts'
import type { QuorumAction, QuorumConfig } from './config.ts'
import { quorumFieldLabels } from './fieldLabels.ts'
import { quorumFormat } from './format.ts'
import { hasHintToDeliver } from './hintedHandoff.ts'
import { checkQuorumOperation } from './invariants/checkOperation.ts'
import { explainWrongQuorumRead } from './invariants/explainWrongRead.ts'
import { createQuorumMonitors } from './invariants/monitors.ts'
import { quorumProperties } from './invariants/properties.ts'
import { createQuorumListing } from './listing.ts'
import {
  formatQuorumMessage,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumState,
  type QuorumTimer,
} from './messages.ts'
import { createQuorumModelCheckSpec } from './modelCheckSpec.ts'
import { describeQuorumParameters } from './parameters.ts'
import { createInitialQuorumNodes, createQuorumClientState } from './population.ts'
import { createQuorumReplicaRole } from './replica.ts'
import { buildQuorumResult } from './result.ts'
import { createLeaderReplicaRole } from './scheme/leader.ts'
import { createQuorumSettings } from './settings.ts'
import { findQuorumStuckWork } from './stuckWork.ts'
import { checkQuorumPreconditions } from './validation/preconditions.ts'

export type QuorumProtocol = LabProtocol<QuorumState, QuorumMessage, QuorumTimer, QuorumCommand>

/** The protocol definition of the quorum lab. */
export const quorumProtocol: QuorumProtocol = {
  lab: 'quorum',
  format: quorumFormat,
  suite: quorumProperties,
  listing: ({ config, actions }) =>
    createQuorumListing(config as QuorumConfig, new Set(actions.map((action) => action.do))),
  behavior: createBehavior,
  initialNodes: (scenario) => createInitialQuorumNodes(scenario.config as QuorumConfig, scenario.actions),
  instructions: (action, world) => instructions(action as unknown as QuorumAction, world),
  label: formatQuorumMessage,
  result: buildQuorumResult,
  script: { startupInstructions: opening, checkPreconditions: checkQuorumPreconditions },
  progress: { hasUnfinishedWork: hasHintToDeliver, stuck: findQuorumStuckWork },
  checking: {
    monitors: createQuorumMonitors,
    modelCheckSpec: createQuorumModelCheckSpec,
    evaluateResult: checkQuorumOperation,
  },
  narration: { remark: explainWrongQuorumRead },
  display: { fieldLabels: quorumFieldLabels, parameters: describeQuorumParameters },
}

type QuorumBehavior = Behavior<QuorumState, QuorumMessage, QuorumTimer, QuorumCommand>

function createBehavior(scenario: Scenario): QuorumBehavior {
  const config = scenario.config as QuorumConfig
  const replicas = new Set<unknown>(config.nodes)
  const quorum = createQuorumSettings(config, codeVariantOf(scenario))
  const client = createQuorumClientRole(quorum)
  const replica = quorum.scheme === 'leader' ? createLeaderReplicaRole(quorum) : createQuorumReplicaRole(quorum)
  return {
    role: (address) => (replicas.has(address) ? replica : client) as ReturnType<QuorumBehavior['role']>,
    spawn: (_, { do: verb }) =>
      verb === 'put' || verb === 'get' || verb === 'skew' ? createQuorumClientState() : undefined,
    transit: createMessageDelay(config),
    isBackground,
  }
}

/** If periodic anti-entropy is enabled, every replica schedules it at the start of the run. */
function opening({ config }: Scenario): KernelInstruction<QuorumCommand>[] {
  const { antiEntropy_s, nodes } = config as QuorumConfig
  return antiEntropy_s === undefined ? [] : nodes.map((node) => commandTo(node, { do: 'schedule' }))
}

/** Whether a message is background traffic between replicas, which no client waits for. */
function isBackground(message: QuorumMessage): boolean {
  switch (message.kind) {
    case 'handoff':
    case 'handedOff':
      return true
    case 'tree':
    case 'copies':
    case 'inSync':
      return message.periodic
    default:
      return false
  }
}

/** The leg of the WARS model that each kind of message belongs to. Messages between replicas have none. */
const LEGS: Readonly<Partial<Record<QuorumMessage['kind'], keyof QuorumConfig['legs']>>> = {
  write: 'W',
  repair: 'W',
  ack: 'A',
  refused: 'A',
  read: 'R',
  answer: 'S',
}

/** Each leg uses its own delay distribution if the scenario defines one, and otherwise the network's latency. */
function createMessageDelay({ legs }: QuorumConfig): NonNullable<QuorumBehavior['transit']> {
  const samplers = new Map(
    Object.entries(legs).flatMap(([leg, latency]) =>
      latency === undefined ? [] : [[leg, latencySampler(latency)] as const],
    ),
  )
  return ({ kind }, network) => {
    const sampler = samplers.get(LEGS[kind] ?? '')
    return sampler === undefined ? network.delay() : network.draw(sampler)
  }
}

function instructions(action: QuorumAction, world: World<QuorumState>): KernelInstruction<QuorumCommand>[] {
  switch (action.do) {
    case 'put': {
      const { client, key, value, beside } = action
      const command = { do: 'put', key, value, now_us: world.now_us } as const
      return [{ do: 'command', node: client, command, beside }]
    }
    case 'get':
      return [
        {
          do: 'command',
          node: action.client,
          command: { do: 'get', key: action.key, from: [...(action.from ?? [])] },
          beside: action.beside,
        },
      ]
    case 'refuse':
      return [commandTo(action.node, { do: 'refuse', count: action.count })]
    case 'wipe':
      return [commandTo(action.node, { do: 'wipe' })]
    case 'antiEntropy':
      return [commandTo(action.node, { do: 'antiEntropy', with: action.with })]
    case 'clockSkew': {
      const skew_us = fromMilliseconds(action.ms)
      return [commandTo(action.node, { do: 'skew', skew_us })]
    }
  }
}
