import {
  createPropertySuite,
  createVerdictFromViolations,
  type IncrementalPropertyChecker,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_HOLDS,
  VERDICT_UNDECIDED,
} from '../../engine/checker/property.ts'
import type { World } from '../../engine/kernel/world.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { findRaftLeader, raftServersOf } from './cluster.ts'
import {
  checkRaftLinearizability,
  type RaftLinearizabilityResult,
  trackRaftLinearizability,
} from './linearizability.ts'
import { logIncludingSnapshot } from './log.ts'
import { commonLogPrefixLength, isSameLogEntry, sliceLog } from './longLogs.ts'
import type { RaftNodeState, RaftServerState } from './state.ts'

/**
 * Builds a check that calls `conflicts` for every pair of servers, and also for each server paired with itself. The
 * check fails if there is a conflict, and reports the servers that have one.
 */
const noServer =
  (conflicts: (s: RaftServerState, other: RaftServerState, isSelf: boolean) => boolean) =>
  (world: World<RaftNodeState>): PropertyVerdict => {
    const servers = raftServersOf(world)
    return createVerdictFromViolations(
      servers
        .filter(([name, s]) => servers.some(([another, other]) => conflicts(s, other, name === another)))
        .map(([name]) => name),
    )
  }

/** The safety properties in figure 3 of the paper, plus linearizability and the existence of a leader. */
export const raftProperties: PropertySuite<RaftNodeState> = createPropertySuite(
  (world: World<RaftNodeState>) => world,
  [
    {
      name: 'ElectionSafety',
      label: 'Election safety',
      violationLabel: 'A term has two leaders',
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
      violationLabel: 'A leader has changed its own log',
      kind: 'always',
      isViolationPermanent: true,
      meaning: 'A leader never overwrites or deletes entries in its log; it only appends new ones (Raft paper, §5.3).',
      check: noServer((s) => s.past.rewroteAsLeader),
    },
    {
      name: 'LogMatching',
      label: 'Log matching',
      violationLabel: 'Two logs differ up to a matching entry',
      kind: 'always',
      meaning:
        'If two logs contain an entry with the same index and term, they are identical up to that index (Raft paper, §5.3).',
      check: noServer((s, other, isSelf) => {
        if (isSelf) return false
        const [a, b] = [logIncludingSnapshot(s), logIncludingSnapshot(other)]
        // After the first difference, no two entries at the same index may have the same term.
        for (let i = commonLogPrefixLength(a, b); i < Math.min(a.length, b.length); i++)
          if (a[i]?.term === b[i]?.term) return true
        return false
      }),
    },
    {
      name: 'LeaderCompleteness',
      label: 'Leader completeness',
      violationLabel: 'A leader lacks a committed entry',
      kind: 'always',
      meaning: 'A leader’s log contains every entry that was committed in an earlier term (Raft paper, §5.4).',
      check: noServer((s, other) => {
        if (s.role !== 'leader') return false
        const log = logIncludingSnapshot(s)
        const { applied } = other.past
        const start = commonLogPrefixLength(applied, log)
        return sliceLog(applied, start, applied.length).some(
          ({ entry, inTerm }, i) => inTerm < s.currentTerm && !isSameLogEntry(entry, log[start + i]),
        )
      }),
    },
    {
      name: 'StateMachineSafety',
      label: 'State machine safety',
      violationLabel: 'Servers applied different commands',
      kind: 'always',
      isViolationPermanent: true,
      meaning: 'No two servers ever apply different entries at the same log index (Raft paper, §5.4.3).',
      check: noServer(
        ({ past }, { past: { applied } }) =>
          past.appliedOtherwise ||
          commonLogPrefixLength(past.applied, applied) < Math.min(past.applied.length, applied.length),
      ),
    },
    {
      name: 'Linearizable',
      label: 'Linearizability',
      violationLabel: 'Not linearizable',
      kind: 'always',
      isViolationPermanent: true,
      meaning:
        'Every read and write appears to take effect at a single instant between its request and its reply (Herlihy and Wing, 1990).',
      check: ({ operations }) => verdictOfHistory(checkRaftLinearizability(operations)),
    },
    {
      name: 'HasLeader',
      label: 'A leader can reach a majority',
      kind: 'eventually',
      meaning:
        'At least one leader is running and can communicate with a majority of the members, so new entries can be committed.',
      check: (world) => (findRaftLeader(world) ? VERDICT_HOLDS : { holds: false }),
    },
  ],
  createIncrementalChecker,
)

function verdictOfHistory({ verdict, witness }: RaftLinearizabilityResult): PropertyVerdict {
  if (verdict === null) return VERDICT_UNDECIDED
  return verdict ? VERDICT_HOLDS : { holds: false, where: distinctItems(witness.map(({ node }) => node)) }
}

/**
 * Checks all properties after each step. Only linearizability needs an incremental check, because the other checks are
 * already fast.
 */
function createIncrementalChecker(world: World<RaftNodeState>): IncrementalPropertyChecker {
  const checkHistory = trackRaftLinearizability(world)
  return {
    sent: () => {},
    ended: () => {},
    verdicts: () =>
      raftProperties.properties.map(({ name }) =>
        name === 'Linearizable' ? verdictOfHistory(checkHistory()) : raftProperties.checkProperty(world, name),
      ),
  }
}
