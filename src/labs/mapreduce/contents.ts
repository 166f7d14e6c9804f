import type { LabContentsDefinition } from '../lab.ts'

export const mapReduceContents: LabContentsDefinition = {
  scenarioGroups: {
    '': [
      'mapreduce-word-count',
      'mapreduce-worker-crash',
      'mapreduce-slow-worker',
      'mapreduce-overview',
      'mapreduce-pairs',
      'mapreduce-pairs-combined',
      'mapreduce-hello-world',
      'mapreduce-block-boundary',
      'mapreduce-hdfs-write',
      'mapreduce-hdfs-read',
      'mapreduce-hdfs-append',
      'mapreduce-hdfs-silent',
      'mapreduce-hdfs-rebalance',
      'mapreduce-hdfs-cluster',
      'mapreduce-inverted-index',
      'mapreduce-grep',
      'mapreduce-average',
      'mapreduce-text-file',
      'mapreduce-worker-fails',
    ],
    'Example jobs': [
      'mapreduce-join',
      'mapreduce-top-bigrams',
      'mapreduce-secondary-sort',
      'mapreduce-matrix',
      'mapreduce-pagerank',
    ],
    // From easy to hard.
    Challenges: ['mapreduce-challenge-backup', 'mapreduce-challenge-again', 'mapreduce-challenge-lost-block'],
  },
  pages: [
    {
      id: 'scan',
      title: 'Sequential vs. random access',
      hint: 'Why reading a whole file can be faster than seeking',
      load: async () => (await import('./pages/sequential-access/SequentialAccessPage.tsx')).SequentialAccessPage,
      loadThumbnail: async () => (await import('./pages/sequential-access/thumbnail.ts')).drawSequentialAccessThumbnail,
    },
    {
      id: 'exercise',
      title: 'Enter your own exercise',
      hint: 'Map output, partitions and counts for your splits',
      load: async () => (await import('./pages/word-count-exercise/WordCountExercisePage.tsx')).WordCountExercisePage,
    },
    {
      id: 'scale-out',
      title: 'Scale out',
      hint: 'The same job on 1 to 16 machines',
      load: async () => (await import('./pages/scale-out/ScaleOutPage.tsx')).ScaleOutPage,
      loadThumbnail: async () => (await import('./pages/barThumbnails.tsx')).drawScaleOutThumbnail,
    },
    {
      id: 'blocks',
      title: 'HDFS: a file in 64 MB blocks',
      hint: 'Blocks, replicas and record append in their real sizes',
      load: async () => (await import('./pages/blocks/StoredFilePage.tsx')).StoredFilePage,
      loadThumbnail: async () => (await import('./pages/barThumbnails.tsx')).drawStoredFileThumbnail,
    },
    {
      id: 'hdfs-exercise',
      title: 'Enter your own exercise',
      hint: 'Blocks, placement and storage for a file of up to 1 TB',
      load: async () => (await import('../hdfs/exercise/HdfsExercisePage.tsx')).HdfsExercisePage,
    },
    {
      id: 'result',
      title: 'Word counts and job output',
      hint: 'Every word, its count and where it occurs',
      load: async () => (await import('./pages/word-counts/WordCountsPage.tsx')).WordCountsPage,
      urlStateForFile: async (file, isHere) =>
        (await import('./pages/word-counts/droppedFile.ts')).urlSegmentForDroppedFile(file, isHere),
    },
  ],
  experimentsHint: 'Stragglers, worker crashes, scaling out',
  blankScenario: 'mapreduce-new',
  readsText: true,
}
