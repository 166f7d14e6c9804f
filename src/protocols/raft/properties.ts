import {
  createPropertySuite,
  holdsUnless,
  type PropertyVerdict,
  VERDICT_HOLDS,
  VERDICT_UNDECIDED,
} from '../../engine/explore/property.ts'
import type { World } from '../../engine/kernel/world.ts'
import { leaderOf, serversOf } from './cluster.ts'
import { historyOf } from './history.ts'
import { wholeLog } from './log.ts'
import { isSameEntry } from './past.ts'
import type { RaftState, Server } from './state.ts'

/** Builds a check that is violated at each server that conflicts with any server, including itself. */
const noServer =
  (isAtOdds: (s: Server, other: Server, isSelf: boolean) => boolean) =>
  (world: World<RaftState>): PropertyVerdict => {
    const servers = serversOf(world)
    return holdsUnless(
      servers
        .filter(([name, s]) => servers.some(([another, other]) => isAtOdds(s, other, name === another)))
        .map(([name]) => name),
    )
  }

/** The safety properties in figure 3 of the paper, plus linearizability and the existence of a leader. */
export const raftProperties = createPropertySuite(
  (world: World<RaftState>) => world,
  [
    {
      name: 'ElectionSafety',
      label: 'Election safety',
      kind: 'always',
      isViolationPermanent: true,
      meaning: 'At most one leader is elected in each term (Raft paper, §5.2).',
      check: noServer(
        (s, other, isSelf) => !isSelf && s.past.ledTerms.some((term) => other.past.ledTerms.includes(term)),
      ),
    },
    {
      name: 'LeaderAppendOnly',
      label: 'Leader append-only',
      kind: 'always',
      isViolationPermanent: true,
      meaning: 'A leader never overwrites or deletes entries in its log; it only appends new ones (Raft paper, §5.3).',
      check: noServer((s) => s.past.rewroteAsLeader),
    },
    {
      name: 'LogMatching',
      label: 'Log matching',
      kind: 'always',
      meaning:
        'If two logs contain an entry with the same index and term, they are identical up to that index (Raft paper, §5.3).',
      check: noServer((s, other, isSelf) => {
        if (isSelf) return false
        const [a, b] = [wholeLog(s), wholeLog(other)]
        const last = a.findLastIndex(({ term }, i) => term === b[i]?.term)
        return a.some((entry, i) => i <= last && !isSameEntry(entry, b[i]))
      }),
    },
    {
      name: 'LeaderCompleteness',
      label: 'Leader completeness',
      kind: 'always',
      meaning: 'A leader’s log contains every entry that was committed in an earlier term (Raft paper, §5.4).',
      check: noServer((s, other) => {
        if (s.role !== 'leader') return false
        const log = wholeLog(s)
        return other.past.applied.some(({ entry, inTerm }, i) => inTerm < s.currentTerm && !isSameEntry(entry, log[i]))
      }),
    },
    {
      name: 'StateMachineSafety',
      label: 'State machine safety',
      kind: 'always',
      isViolationPermanent: true,
      meaning: 'No two servers ever apply different entries at the same log index (Raft paper, §5.4.3).',
      check: noServer(
        ({ past }, { past: { applied } }) =>
          past.appliedOtherwise ||
          past.applied.some(({ entry }, i) => i < applied.length && !isSameEntry(entry, applied[i]?.entry)),
      ),
    },
    {
      name: 'Linearizable',
      label: 'Linearizability',
      kind: 'always',
      isViolationPermanent: true,
      meaning:
        'Every read and write appears to take effect at a single instant between its request and its reply (Herlihy and Wing, 1990).',
      check({ operations }) {
        const { verdict, witness } = historyOf(operations)
        return verdict === null
          ? VERDICT_UNDECIDED
          : verdict
            ? VERDICT_HOLDS
            : { holds: false, where: [...new Set(witness.map(({ node }) => node))] }
      },
    },
    {
      name: 'HasLeader',
      label: 'A leader can reach a majority',
      kind: 'eventually',
      meaning:
        'At least one leader is running and can communicate with a majority of the members, so new entries can be committed.',
      check: (world) => (leaderOf(world) ? VERDICT_HOLDS : { holds: false }),
    },
  ],
)
