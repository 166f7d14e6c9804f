import type { LabContentsDefinition } from '../lab.ts'

export const raftContents: LabContentsDefinition = {
  pages: [
    {
      id: 'figure-8',
      title: 'Figure 8 of the Raft paper',
      hint: 'Why an entry from an older term can be lost even after a majority stores it',
      load: async () => (await import('./pages/figure-8/RaftFigure8Page.tsx')).RaftFigure8Page,
    },
    {
      id: 'leaders',
      title: 'A leader crash with and without Raft',
      hint: 'The same crash in two systems, side by side',
      runs: ['/quorum/quorum-leader-lost', '/raft/raft-leader-kept'],
    },
  ],
  experimentsHint: 'Measure election time and availability',
  blankScenario: 'raft-new',
}
