import type { LabContentsDefinition } from '../lab.ts'

export const threadsContents: LabContentsDefinition = {
  pages: [
    {
      id: 'divide',
      title: 'Divide and conquer',
      hint: 'Partition the work, compute the parts in parallel, and combine the results',
      load: async () => (await import('./pages/divide-and-conquer/DivideAndConquerPage.tsx')).DivideAndConquerPage,
      loadThumbnail: async () =>
        (await import('./pages/divide-and-conquer/drawThumbnail.tsx')).drawDivideAndConquerThumbnail,
    },
  ],
  experimentsHint: 'Count all interleavings of a program',
  blankScenario: 'threads-new',
}
