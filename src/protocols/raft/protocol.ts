import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { Address, ProtocolBehavior } from '../../engine/kernel/role.ts'
import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed, isNodeUp } from '../../engine/kernel/world.ts'
import type { InvariantMonitor, InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { isViolation } from '../../engine/run/violations.ts'
import { pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import {
  findRaftLeader,
  hasLiveRaftNodeWithFrozenTimers,
  latestMembershipKnownToServer,
  raftServersOf,
} from './cluster.ts'
import type { RaftAction, RaftConfig, RaftScenario } from './config.ts'
import type { RaftFact, RaftServerOrClientRole } from './facts.ts'
import { raftFieldLabels } from './fieldLabels.ts'
import { raftScenarioFormat } from './format.ts'
import { createInitialRaftNodes } from './initialNodes.ts'
import { formatRaftCommandCompactly, formatRaftMessageLabel } from './labels.ts'
import { createRaftPseudocode } from './listing.ts'
import { logIncludingSnapshot } from './log.ts'
import { createRaftModelCheckSpec } from './modelCheckSpec.ts'
import { createRaftClientRole } from './node/client.ts'
import { createRaftServerRole } from './node/server.ts'
import { hasRaftPendingWork, shouldStopWaitingForRaftLeader } from './progress.ts'
import { raftProperties } from './properties.ts'
import type {
  RaftClientRequest,
  RaftCommand,
  RaftMessage,
  RaftNodeState,
  RaftRequestOutcome,
  RaftServerState,
  RaftTimer,
} from './state.ts'

/** Whether a message is a periodic heartbeat or the reply to one. */
export const isRaftHeartbeat = (message: RaftMessage) => 'isBeat' in message && message.isBeat
const followsWrite = (message: RaftMessage) =>
  (message.kind === 'vote' && message.voteGranted) ||
  (message.kind === 'appended' && message.success && !message.isBeat)

export const raftProtocol: LabProtocol<RaftNodeState, RaftMessage, RaftTimer, RaftCommand, RaftScenario> = {
  lab: 'raft',
  format: raftScenarioFormat,
  suite: raftProperties,
  listing: (scenario) => createRaftPseudocode(scenario.config),
  behavior: (scenario) => createRaftBehavior(scenario.config, pseudocodeMutationsOf(scenario)),
  initialNodes: (scenario) => createInitialRaftNodes(scenario.config),
  instructions: (action, world, scenario) => instructions(action, world, scenario.config),
  label: formatRaftMessageLabel,
  result,
  script: {
    skipsAction: raftSkipsAction,
    startupInstructions: (scenario) =>
      scenario.config.held
        ? []
        : scenario.config.servers.map((name) => createCommandInstruction(name, { do: 'start' })),
    checkPreconditions(action, world) {
      const name = 'client' in action ? action.client : action.node
      return action.do !== 'recover' && name !== undefined && isNodeCrashed(world, name)
        ? [{ path: '', text: `${name} has crashed or is paused. Recover it first.` }]
        : []
    },
    missedWhileDown: (name, world) =>
      world.state(name)?.isHeld === hasLiveRaftNodeWithFrozenTimers(world)
        ? []
        : [createCommandInstruction(name, { do: hasLiveRaftNodeWithFrozenTimers(world) ? 'hold' : 'release' })],
  },
  progress: {
    hasUnfinishedWork: hasRaftPendingWork,
    shouldStopWaiting: (world, waited_us, scenario) =>
      shouldStopWaitingForRaftLeader(world, waited_us, scenario.config),
  },
  checking: {
    monitors: raftMonitors,
    evaluateResult: (_, { operations }) => operations.length,
    modelCheckSpec: createRaftModelCheckSpec,
  },
  display: {
    bookkeeping: ['timer', 'loyalty', 'campaign', 'round', 'heardRound', 'isHeld', 'isPaused', 'past', 'tries'],
    fieldLabels: raftFieldLabels,
    parameters: (scenario) => parameters(scenario.config),
  },
}

export function createRaftBehavior(
  config: RaftConfig,
  code = pseudocodeMutationsOf({}),
): ProtocolBehavior<RaftNodeState, RaftMessage, RaftTimer, RaftCommand> {
  const settings = { ...config, code }
  const [server, client] = [createRaftServerRole(settings), createRaftClientRole(settings)]
  return {
    role: (name) =>
      (settings.clients.includes(name as string) ? client : server) as RaftServerOrClientRole<RaftNodeState>,
    spawn: () => undefined,
    transit: (message, network) =>
      network.delay() + (followsWrite(message) ? millisecondsToMicroseconds(settings.disk_ms) : 0),
    isBackground: isRaftHeartbeat,
  }
}

function instructions(
  action: OwnAction<RaftAction>,
  world: World<RaftNodeState>,
  { clients }: RaftConfig,
): KernelInstruction<RaftCommand>[] {
  const request = ({ client, via }: { client?: string; via?: string }, asked: RaftClientRequest) => [
    createCommandInstruction(client ?? (clients[0] as string), { do: 'request', asked, via: via ?? null }),
  ]
  switch (action.do) {
    case 'put':
      return request(action, { do: 'put', key: action.key, value: action.value })
    case 'get':
      return request(action, { do: 'get', key: action.key })
    case 'change':
      return request(action, { do: 'change', members: action.members })
    case 'timeout': {
      const { node, reaches, noop } = action
      return [createCommandInstruction(node, { do: 'timeout', ...(reaches && { reaches }), ...(noop && { noop }) })]
    }
    case 'replicate':
      return [createCommandInstruction(action.node, { do: 'replicate', to: action.to })]
    case 'snapshot':
      return [createCommandInstruction(action.node, { do: 'snapshot' })]
    case 'pause':
      return [
        createCommandInstruction(action.node, { do: 'pause' }),
        { do: 'crash', node: action.node, fact: { kind: 'paused' } satisfies RaftFact },
      ]
    case 'hold':
    case 'release':
      return world.addresses
        .filter((name) => world.state(name)?.isHeld !== (action.do === 'hold'))
        .map((name) => createCommandInstruction(name, { do: action.do }))
  }
}

const MEMBERSHIP = {
  joint: 'joint consensus',
  single: 'single-server membership changes',
  direct: 'direct membership changes',
} as const

function parameters(config: RaftConfig): Record<string, string> {
  const { servers, timeout_ms, spread_ms, preVote, readIndex, noop, snapshotEvery, batch, membership } = config
  return {
    servers: formatCount(servers.length, 'server'),
    timeouts: `election timeouts of ${spread_ms > 0 ? `${timeout_ms} to` : 'exactly'} ${timeout_ms + spread_ms} ms`,
    preVote: preVote ? 'pre-vote' : 'no pre-vote',
    readIndex: readIndex ? 'reads that use the read index' : 'reads through the log',
    noop: noop ? 'a no-op after each election' : 'elections without a no-op entry',
    snapshots: snapshotEvery > 0 ? `a snapshot every ${snapshotEvery} entries` : 'no snapshots',
    batch: batch === 1 ? '1 entry per message' : `up to ${batch} entries per message`,
    membership: MEMBERSHIP[membership],
  }
}

function result(world: World<RaftNodeState>): Record<string, unknown> {
  return {
    leader: findRaftLeader(world)?.[0] ?? null,
    servers: raftServersOf(world).map(([name, s]) => {
      const { members, old = null } = latestMembershipKnownToServer(world, s)
      return {
        name,
        alive: isNodeUp(world, name),
        role: s.role,
        term: s.currentTerm,
        votedFor: s.votedFor,
        votes: [...s.votes],
        terms: logIncludingSnapshot(s).map(({ term }) => term),
        commands: logIncludingSnapshot(s).map(({ command }) => formatRaftCommandCompactly(command)),
        commitIndex: s.commitIndex,
        snapshotIndex: s.snapshot.lastIncludedIndex,
        members,
        oldMembers: old,
        values: Object.fromEntries(s.machine.values),
      }
    }),
    operations: world.operations.map(
      ({ node: client, description, result: outcome, invoked_us, returned_us = null }) => ({
        client,
        status: 'pending',
        ...(outcome as RaftRequestOutcome | undefined),
        ...(description as RaftClientRequest),
        invoked_us,
        returned_us,
      }),
    ),
  }
}

/**
 * Skips a `timeout` action on a leader, which has no election timeout. Also skips a `replicate` action on any other
 * server, because only a leader replicates.
 */
function raftSkipsAction({ do: verb, node }: RaftAction, world: World<RaftNodeState>): true | undefined {
  const isLeader = node !== undefined && world.state(node)?.role === 'leader'
  return verb === (isLeader ? 'timeout' : 'replicate') ? true : undefined
}

/**
 * Returns monitors that check an invariant again only when the fields that it reads have changed. Most steps are
 * heartbeats and timers, which leave those fields unchanged.
 */
function raftMonitors(world: World<RaftNodeState>): InvariantMonitors {
  /**
   * @param inputs the fields that the invariant reads. They can be compared by identity, because a server replaces
   * their values and never mutates them.
   */
  function checkOnChange(property: string, inputs: (server: RaftServerState) => readonly unknown[]): InvariantMonitor {
    const lastInputs = new Map<Address, readonly unknown[]>()
    return {
      afterStep(node) {
        const state = world.state(node)
        if (state === undefined || state.role === 'client') return false
        const [before, now] = [lastInputs.get(node), inputs(state)]
        if (before?.every((value, i) => value === now[i])) return false
        lastInputs.set(node, now)
        return isViolation(raftProperties.checkProperty(world, property))
      },
    }
  }
  return {
    LogMatching: checkOnChange('LogMatching', (s) => [s.log, s.snapshot]),
    LeaderCompleteness: checkOnChange('LeaderCompleteness', (s) => [s.log, s.snapshot, s.past, s.role, s.currentTerm]),
  }
}
