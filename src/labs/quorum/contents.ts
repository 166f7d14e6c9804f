import type { LabContentsDefinition } from '../lab.ts'

export const quorumContents: LabContentsDefinition = {
  pages: [
    {
      id: 'live',
      title: 'Live system',
      hint: 'Move W and R, and watch stale reads, latency and failures',
      isLive: true,
      load: async () => (await import('./pages/live/LiveQuorumPage.tsx')).LiveQuorumPage,
    },
    {
      id: 'explore',
      title: 'Explore N, W and R',
      hint: 'Calculate overlap, staleness and availability',
      load: async () => (await import('./pages/explore/QuorumCalculatorPage.tsx')).QuorumCalculatorPage,
    },
    {
      id: 'history',
      title: 'Check your own history',
      hint: 'Test a log of reads and writes for linearizability',
      load: async () => (await import('./pages/history/LinearizabilityCheckPage.tsx')).LinearizabilityCheckPage,
      urlStateForHistory: async (name, text) =>
        (await import('./pages/history/userHistoryUrl.ts')).encodeUrlStateOfHistoryFile(name, text),
    },
    {
      id: 'leaders',
      title: 'Asynchronous vs. synchronous leader',
      hint: 'Compare how each handles a leader crash',
      runs: ['/quorum/quorum-leader-lost', '/quorum/quorum-leader-kept'],
    },
  ],
  workedTables: {
    exercise: async () => (await import('./worked/QuorumTables.tsx')).WorkedQuorumTables,
  },
  experimentsHint: 'Measure staleness and latency',
  blankScenario: 'quorum-new',
}
