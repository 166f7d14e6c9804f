import type { LabContents, LabPageEntry } from '../lab.ts'

export const raftContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'raft-election',
      title: 'The leader crashes and a new one is elected',
      group: 'Elections and logs',
      keywords: 'timeout vote term',
    },
    {
      name: 'raft-split-vote',
      title: 'A split vote delays the election',
      group: 'Elections and logs',
      keywords: 'tie random timeout',
    },
    {
      name: 'raft-request',
      title: 'A write is committed by a majority',
      group: 'Elections and logs',
      keywords: 'consensus append commit majority request replicated',
      opensInKeySteps: true,
    },
    {
      name: 'raft-leader-kept',
      title: 'A committed write survives a leader crash',
      group: 'Elections and logs',
      keywords: 'k5 durable',
    },
    {
      name: 'raft-minority',
      title: 'A leader in the minority cannot commit',
      group: 'Elections and logs',
      keywords: 'partition cut',
    },
    {
      name: 'raft-figure-7',
      title: 'Figure 7: the leader repairs six logs',
      group: 'Figures from the paper',
      keywords: 'nextindex conflict',
    },
    {
      name: 'raft-figure-8',
      title: 'Figure 8: an entry on a majority is overwritten',
      group: 'Figures from the paper',
      keywords: 'commit own term',
    },
    {
      name: 'raft-figure-8-kept',
      title: 'Figure 8 (e): the entry is safely committed',
      group: 'Figures from the paper',
      keywords: 'commit own term',
    },
    {
      name: 'raft-figure-8-lost',
      title: 'Figure 8 without the current-term rule',
      group: 'Figures from the paper',
      keywords: 'crossed out unsafe',
    },
    {
      name: 'raft-two-leaders',
      title: 'A direct membership change elects two leaders',
      group: 'Membership changes',
      keywords: 'membership configuration figure 10',
    },
    {
      name: 'raft-joint',
      title: 'Joint consensus prevents two leaders',
      group: 'Membership changes',
      keywords: 'membership configuration',
    },
    {
      name: 'raft-one-at-a-time',
      title: 'Adding one server at a time is safe',
      group: 'Membership changes',
      keywords: 'membership single',
    },
    {
      name: 'raft-retry',
      title: 'A retried request is applied only once',
      group: 'In practice',
      keywords: 'sequence number duplicate',
    },
    {
      name: 'raft-snapshot',
      title: 'A lagging follower receives a snapshot',
      group: 'In practice',
      keywords: 'compaction install',
    },
    {
      name: 'raft-pre-vote',
      title: 'Pre-vote prevents a needless election',
      group: 'In practice',
      keywords: 'disruption',
    },
    {
      name: 'raft-read-index',
      title: 'Read index prevents a stale read',
      group: 'In practice',
      keywords: 'stale get linearizable',
    },
  ],
  pages: [
    {
      id: 'figure-8',
      title: 'Figure 8 of the Raft paper',
      hint: 'Why an entry from an older term can be lost even after a majority stores it',
      load: async () => (await import('./pages/figure-8/Figure8Page.tsx')).Figure8Page,
    },
    {
      id: 'leaders',
      title: 'A leader crash with and without Raft',
      hint: 'The same crash in two systems, side by side',
      runs: ['/quorum/quorum-leader-lost', '/raft/raft-leader-kept'],
    },
    experiments('Measure election time and availability'),
  ],
  firstInEmbed: 'raft-request',
  blankScenario: 'raft-new',
})
