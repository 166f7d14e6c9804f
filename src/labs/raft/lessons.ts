import type { RaftConfig } from '../../protocols/raft/config.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { LabLessons, LessonLink } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'
import { disableLinesAndShowOutcome, editAndShowOutcome, editConfigAndShowOutcome } from '../showOutcome.ts'

const CONCURRENCY: LessonLink = { title: 'Concurrency', path: '/threads' }

const changeConfig = editConfigAndShowOutcome<RaftConfig>

export const raftLessons: LabLessons = {
  byScenario: addNextLessonLinks(
    'raft',
    {
      'raft-election': {
        subject: 'Leader election',
        source: 'Raft paper, section 5.2',
        summary:
          'When the heartbeats stop, a follower times out and asks for votes. It needs a majority, and each server votes once per term, so a term has at most one leader.',
        suggestion: {
          question: 'If the new leader S5 also crashes, can the last three servers elect a leader?',
          label: 'Crash S5',
          run: () => performAction({ do: 'crash', node: 'S5' }),
        },
      },
      'raft-split-vote': {
        subject: 'Split votes',
        source: 'Raft paper, section 5.2',
        summary:
          'Two candidates can split the votes, so that neither has a majority. Random election timeouts make it likely that the next term has only one candidate.',
        suggestion: {
          question: 'If the two servers do not time out at the same moment, which term gets a leader?',
          label: 'Use random timeouts',
          run: () =>
            editAndShowOutcome('the timeouts', (old) => ({
              ...old,
              actions: old.actions.filter((action) => action.do !== 'timeout'),
            })),
        },
      },
      'raft-request': {
        subject: 'Log replication',
        source: 'Raft paper, section 5.3',
        summary:
          'The leader appends a write to its log and sends it to the followers. It commits the write and replies to the client only when a majority has stored it.',
        suggestion: {
          question: 'Can the leader still commit the write if two of the five servers are down?',
          label: 'Crash S4 and S5 first',
          run: () =>
            editAndShowOutcome('the crashed servers', (old) => ({
              ...old,
              actions: [{ do: 'crash', node: 'S4' }, { do: 'crash', node: 'S5' }, ...old.actions],
            })),
        },
      },
      'raft-leader-kept': {
        subject: 'Durable writes',
        source: 'Raft paper, section 5.4',
        summary:
          'A committed write is on a majority of the servers, and a new leader needs votes from a majority. The two majorities overlap, so the write survives.',
        suggestion: {
          question: 'What happens to the write if the leader replies before it replicates?',
          label: 'Compare both systems',
          path: '/raft/leaders',
        },
      },
      'raft-minority': {
        subject: 'Network partitions',
        source: 'Raft paper, section 5.3',
        summary:
          'During a partition, only the side with a majority can commit. The old leader steps down when it sees a higher term, and its uncommitted entry is replaced.',
        suggestion: {
          question: 'An isolated leader cannot commit writes. Can it safely answer reads?',
          label: 'Read from an old leader',
          path: '/raft/raft-read-index',
        },
      },
      'raft-figure-7': {
        subject: 'Log repair',
        source: 'Raft paper, figure 7',
        summary:
          'The leader finds the last entry on which a follower’s log agrees with its own. The follower replaces everything after that entry with the leader’s entries.',
        suggestion: {
          question: 'Do the logs still match if followers accept entries without checking the previous entry?',
          label: 'Disable the check',
          run: () => disableLinesAndShowOutcome('append.match'),
        },
      },
      'raft-figure-8': {
        subject: 'Entries from older terms',
        source: 'Raft paper, figure 8',
        summary:
          'An entry from an older term can be overwritten even after a majority stores it. So a leader counts replicas only for entries from its current term.',
        suggestion: {
          question: 'What goes wrong if S1 commits entry 2 as soon as a majority stores it?',
          label: 'Disable the current-term rule',
          path: '/raft/raft-figure-8-lost',
        },
      },
      'raft-figure-8-kept': {
        subject: 'Committing older entries',
        source: 'Raft paper, figure 8 (e)',
        summary:
          'When the leader commits an entry from its current term, all earlier entries are committed too. A server that lacks them can no longer win an election.',
        suggestion: {
          question: 'Could S5 win if servers voted without comparing logs?',
          label: 'Disable the log comparison',
          run: () => disableLinesAndShowOutcome('vote.complete'),
        },
      },
      'raft-figure-8-lost': {
        subject: 'The current-term rule',
        source: 'Raft paper, section 5.4.2',
        summary:
          'Without the current-term rule, the leader confirms a write that a later leader overwrites. A majority alone does not make an entry from an older term safe.',
        suggestion: {
          question: 'With the rule, does client A still receive ok for the write that is lost?',
          label: 'Restore the rule',
          run: () => disableLinesAndShowOutcome(),
        },
      },
      'raft-two-leaders': {
        subject: 'Membership changes',
        source: 'Raft paper, figure 10',
        summary:
          'Servers learn of a new configuration at different times. After a direct change, an old majority and a new majority may not overlap, so each can elect a leader.',
        suggestion: {
          question: 'Can both sides still elect a leader if the servers are added one at a time?',
          label: 'Add one server at a time',
          run: () => changeConfig('membership', { membership: 'single' }),
        },
      },
      'raft-joint': {
        subject: 'Joint consensus',
        source: 'Raft paper, section 6',
        summary:
          'In joint consensus, every election and every commit needs a majority of the old members and a majority of the new members. So a term cannot have two leaders.',
        suggestion: {
          question: 'Does S5 win its election if the cluster switches directly to five members?',
          label: 'Switch directly',
          path: '/raft/raft-two-leaders',
        },
      },
      'raft-one-at-a-time': {
        subject: 'Single-server changes',
        source: 'Ongaro’s dissertation, section 4.1',
        summary:
          'If a change adds only one server, every old majority overlaps every new majority. The leader commits each change before it starts the next one.',
        suggestion: {
          question: 'Which log entries does joint consensus need for the same change?',
          label: 'Use joint consensus',
          run: () => changeConfig('membership', { membership: 'joint' }),
        },
      },
      'raft-retry': {
        subject: 'Duplicate requests',
        source: 'Raft paper, section 8',
        summary:
          'A client that gets no reply must retry. The servers recognize the repeated sequence number, so the write takes effect exactly once.',
        suggestion: {
          question: 'Which value does the last read return if the servers do not detect duplicates?',
          label: 'Disable duplicate detection',
          run: () => disableLinesAndShowOutcome('serve.known', 'commit.once'),
        },
      },
      'raft-snapshot': {
        subject: 'Snapshots',
        source: 'Raft paper, section 7',
        summary:
          'A snapshot replaces the applied entries, so the log stays short. A follower that needs a discarded entry receives the leader’s snapshot instead.',
        suggestion: {
          question: 'How does S3 catch up if the servers never take a snapshot?',
          label: 'Turn off snapshots',
          run: () => changeConfig('snapshots', { snapshotEvery: 0 }),
        },
      },
      'raft-pre-vote': {
        subject: 'Pre-vote',
        source: 'Ongaro’s dissertation, section 9.6',
        summary:
          'With pre-vote, a server starts a new term only if a majority would vote for it. So a server that returns after a partition does not disrupt a working leader.',
        suggestion: {
          question: 'Without pre-vote, does the cluster stay in term 1 when S3 returns?',
          label: 'Turn off pre-vote',
          run: () => changeConfig('pre-vote', { preVote: false }),
        },
      },
      'raft-read-index': {
        subject: 'Linearizable reads',
        source: 'Raft paper, section 8',
        summary:
          'A leader may have been replaced without knowing it. So it answers a read only after a majority has confirmed that it is still the leader.',
        suggestion: {
          question: 'Which value does client A read if S1 answers without that confirmation?',
          label: 'Skip the confirmation',
          run: () => disableLinesAndShowOutcome('serve.confirm'),
        },
      },
    },
    CONCURRENCY,
  ),
  fallback: {
    suggestion: {
      question: 'Can a log entry be lost after a majority of the servers has stored it?',
      label: 'Open figure 8',
      path: '/raft/raft-figure-8',
    },
    next: CONCURRENCY,
  },
}
