import type { LabContentsDefinition } from '../lab.ts'

export const chordTableOfContents: LabContentsDefinition = {
  pages: [
    {
      id: 'live',
      title: 'Live system',
      hint: 'Trade maintenance messages for correct lookups under churn',
      isLive: true,
      load: async () => (await import('./pages/live/LiveChordPage.tsx')).LiveChordPage,
    },
    {
      id: 'directory',
      title: 'Which node has the key?',
      hint: 'From a central directory to consistent hashing',
      load: async () => (await import('./pages/directory/KeyDirectoryIntroPage.tsx')).KeyDirectoryIntroPage,
      loadThumbnail: async () => (await import('./pages/directory/drawThumbnail.tsx')).drawDirectoryPageThumbnail,
    },
    {
      id: 'lookup-success',
      title: 'Successor lists and crashes',
      hint: 'How many lookups succeed when many nodes crash at once',
      load: async () => (await import('./pages/lookup-success/LookupSuccessPage.tsx')).loadLookupSuccessPage(),
      loadThumbnail: async () => {
        const { drawLookupSuccessThumbnail } = await import('./pages/lookup-success/drawThumbnail.ts')
        return (_urlState, size) => drawLookupSuccessThumbnail(size)
      },
    },
    {
      id: 'variants',
      title: 'Three versions of Chord compared',
      hint: 'Run one scenario with the protocol from the slides, the paper and Zave',
      load: async () => (await import('./pages/variants/ChordVariantsPage.tsx')).ChordVariantsPage,
    },
  ],
  workedTables: {
    exercise: async () => (await import('./worked/RingTables.tsx')).WorkedRingTables,
    'hashing-exercise': async () => (await import('./worked/HashingTables.tsx')).WorkedHashingTables,
  },
  experimentsHint: 'Measure path length, load balance, failures and churn',
  blankScenario: 'chord-new',
}
