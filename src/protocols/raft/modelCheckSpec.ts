import type { ModelCheckBounds, ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import { maxOverItems, withoutItem } from '../../engine/text/collections.ts'
import { raftServersOf } from './cluster.ts'
import type { RaftAction, RaftScenario } from './config.ts'
import type { RaftMessage, RaftNodeState, RaftTimer } from './state.ts'

/**
 * How many new terms the model checker explores by default. The failure in figure 8 of the Raft paper needs four
 * successive leaders.
 */
const DEFAULT_TERMS = 4

/**
 * How many new terms the model checker explores when a RequestVote may reach only some servers. This multiplies the
 * number of states, so the limit is lower.
 *
 * Three terms are still needed to find the bug that disabling the line `append.older` causes. The first leader
 * overwrites an entry that the second leader has committed, and the third leader then lacks this entry.
 */
const TERMS_WITH_PARTIAL_DELIVERY = 3

/**
 * Returns the model checker's settings. The failure in figure 8 of the Raft paper takes about 60 events, which is too
 * deep for a search event by event. So the checker freezes the timers and takes larger moves: a whole election, or
 * sending one entry to one follower.
 *
 * Crashes are usually not needed as moves. A server that takes part in no move behaves like a crashed server.
 */
export function createRaftModelCheckSpec(
  { config, actions, without = [] }: RaftScenario,
  property: string | undefined,
  { rounds }: ModelCheckBounds,
): ModelCheckSpec<RaftNodeState, RaftMessage, RaftTimer, RaftAction> {
  const { servers, members, leader } = config
  const changesMembers = members !== undefined || actions.some((action) => action.do === 'change')
  const checksClients = property === 'Linearizable'
  const forgetsVotes = without.includes('restart.vote')
  // Whether the search also tries elections in which RequestVote reaches only some servers. Two candidates in one term,
  // or an old leader that is still active, are possible only after such an election.
  const hasPartialDelivery =
    property === 'ElectionSafety' ||
    checksClients ||
    forgetsVotes ||
    without.some((line) => line === 'vote.once' || line === 'append.older')
  const terms = (hasPartialDelivery ? TERMS_WITH_PARTIAL_DELIVERY : DEFAULT_TERMS) + rounds
  let lastTerm: number | undefined
  return {
    first: { do: 'hold' },
    settles: true,
    move: 'move',
    may: servers.flatMap((node): RaftAction[] => {
      const others = withoutItem(servers, node)
      const audiences = hasPartialDelivery
        ? [undefined, ...consecutiveGroups(others, Math.floor(servers.length / 2))]
        : [undefined]
      return [
        ...audiences.map((reaches): RaftAction => ({ do: 'timeout', node, noop: true, ...(reaches && { reaches }) })),
        ...others.map((to): RaftAction => ({ do: 'replicate', node, to })),
        ...(forgetsVotes ? (['crash', 'recover'] as const).map((verb): RaftAction => ({ do: verb, node })) : []),
      ]
    }),
    mayDescription: `a server starts an election and appends a no-op entry if it wins; a leader sends one entry to one follower${forgetsVotes ? '; a server crashes or recovers' : ''}`,
    isOrderingOnly: (action) =>
      !(action.do === 'change' || (checksClients && (action.do === 'put' || action.do === 'get'))),
    allows({ do: verb, node }, world) {
      // Computes the highest allowed term once, in the first call. At that point, `world` is still the initial state of
      // the search.
      lastTerm ??= maxOverItems(raftServersOf(world), ([, s]) => s.currentTerm) + terms
      const s = world.state(node as string)
      if (s === undefined || s.role === 'client') return verb !== 'crash'
      return verb === 'timeout'
        ? s.role !== 'leader' && s.currentTerm < lastTerm
        : verb !== 'replicate' || s.role === 'leader'
    },
    canonicalState: (s) => (s.role === 'leader' ? { ...s, votes: [], campaign: {} } : s),
    symmetricNodes:
      hasPartialDelivery || changesMembers ? [] : servers.filter((name) => name !== (leader ?? servers[0])),
    ownBounds: [{ name: 'terms', value: terms, unit: 'new term' }],
    restrictions: checksClients ? [] : ['no client reads or writes'],
    rules: [
      'Before the search starts, all timers are frozen and all messages in flight are delivered.',
      'Without message faults or early timeouts, the search runs one election at a time, so it cannot find violations that need two elections at once.',
      `The search starts at most ${terms} new terms.`,
      hasPartialDelivery
        ? 'A candidate’s RequestVote reaches either all servers or the smallest possible majority. The search tries only majorities of servers that are next to each other in the server list.'
        : 'A candidate’s RequestVote reaches every server that is running and reachable.',
      `Of the scenario’s remaining actions, only ${checksClients ? 'reads, writes and ' : ''}membership changes are tried.`,
    ],
  }
}

/** Returns every group of `size` consecutive names, wrapping around at the end. */
const consecutiveGroups = (names: readonly string[], size: number): string[][] =>
  names.map((_, first) => [...names, ...names].slice(first, first + size))
