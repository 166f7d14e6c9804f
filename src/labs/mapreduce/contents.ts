import type { LabContentsDefinition } from '../lab.ts'

export const mapReduceContents: LabContentsDefinition = {
  pages: [
    {
      id: 'scan',
      title: 'Sequential vs. random access',
      hint: 'Why reading a whole file can be faster than seeking',
      load: async () => (await import('./pages/sequential-access/SequentialAccessPage.tsx')).SequentialAccessPage,
      loadThumbnail: async () => (await import('./pages/sequential-access/thumbnail.ts')).drawSequentialAccessThumbnail,
    },
    {
      id: 'live',
      title: 'Live system',
      hint: 'Add workers, crashes and backup tasks, and watch the job time',
      isLive: true,
      load: async () => (await import('./pages/live/LiveMapReducePage.tsx')).LiveMapReducePage,
    },
    {
      id: 'scale-out',
      title: 'Scale out',
      hint: 'The same job on 1 to 16 machines',
      load: async () => (await import('./pages/scale-out/ScaleOutPage.tsx')).ScaleOutPage,
      loadThumbnail: async () => (await import('./pages/barThumbnails.tsx')).drawScaleOutThumbnail,
    },
    {
      id: 'hdfs-live',
      title: 'Live HDFS cluster',
      hint: 'Crash datanodes, and choose the replication factor and the timeout',
      isLive: true,
      load: async () => (await import('../hdfs/live/LiveHdfsPage.tsx')).LiveHdfsPage,
    },
    {
      id: 'blocks',
      title: 'HDFS: a file in 64 MB blocks',
      hint: 'Blocks, replicas and record append in their real sizes',
      load: async () => (await import('./pages/blocks/StoredFilePage.tsx')).StoredFilePage,
      loadThumbnail: async () => (await import('./pages/barThumbnails.tsx')).drawStoredFileThumbnail,
    },
    {
      id: 'hdfs-disks',
      title: 'A thousand disks',
      hint: 'How soon a file without replicas loses a block',
      load: async () => (await import('../hdfs/disk-failures/DiskFailuresPage.tsx')).DiskFailuresPage,
      loadThumbnail: async () => (await import('./pages/barThumbnails.tsx')).drawDiskFailuresThumbnail,
    },
    {
      id: 'hdfs-standby',
      title: 'The standby namenode',
      hint: 'How a second namenode takes over',
      load: async () => (await import('../hdfs/standby/StandbyPage.tsx')).StandbyPage,
      loadThumbnail: async () => (await import('../hdfs/standby/StandbyPage.tsx')).drawStandbyThumbnail,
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
  workedTables: {
    'hdfs-exercise': async () => (await import('../hdfs/worked/FileTables.tsx')).WorkedFileTables,
    exercise: async () => (await import('./worked/WordCountPhaseTables.tsx')).WordCountPhaseTables,
  },
  experimentsHint: 'Stragglers, worker crashes, scaling out',
  blankScenario: 'mapreduce-new',
  readsText: true,
}
