import type { LabContentsDefinition } from '../lab.ts'

export const overlayContents: LabContentsDefinition = {
  pages: [
    {
      id: 'compare',
      title: 'Five DHTs side by side',
      hint: 'The same lookup in Chord, CAN, Pastry, Tapestry and Kademlia',
      load: async () => (await import('./pages/compare/DhtComparisonPage.tsx')).DhtComparisonPage,
      loadThumbnail: async () => (await import('./pages/compare/drawThumbnail.tsx')).drawDhtComparisonThumbnail,
    },
  ],
  experimentsHint: 'Measure path length, table size, failures and join cost',
  blankScenario: 'overlays-new',
}
