import type { LabContents, LabPageEntry } from '../lab.ts'

/** The picker group for the jobs that courses set as assignments. */
const EXAMPLE_JOBS_GROUP = 'Example jobs'

/** The picker group for scenarios that have a goal. They are listed from easy to hard. */
const CHALLENGES = 'Challenges'

/**
 * Returns the scenarios and pages of the MapReduce lab.
 *
 * @param experiments Creates the entry for the experiments page. Its argument is the short description to show in the
 * scenario picker.
 */
export const mapReduceScenariosAndPages = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    { name: 'mapreduce-word-count', title: 'Word count' },
    {
      name: 'mapreduce-worker-crash',
      title: 'Re-execution after a worker crash',
      keywords: 'word count w3 fails fault tolerance re-execution heartbeat crash',
    },
    {
      name: 'mapreduce-slow-worker',
      title: 'A backup task for a straggler',
      keywords: 'word count w4 is slow straggler backup speculative',
    },
    {
      name: 'mapreduce-overview',
      title: 'Execution overview',
      keywords: 'lecture submit schedule read local write remote figure 1',
    },
    { name: 'mapreduce-pairs', title: 'Shuffle and sort', keywords: 'pairs grouped by key' },
    { name: 'mapreduce-pairs-combined', title: 'Shuffle with a combiner', keywords: 'pairs combined' },
    { name: 'mapreduce-hello-world', title: 'Hadoop’s Hello World' },
    { name: 'mapreduce-block-boundary', title: 'A word across a block boundary', keywords: 'HDFS split' },
    {
      name: 'mapreduce-hdfs-write',
      title: 'HDFS: the write pipeline',
      keywords: 'GFS chunk block replica write and read rack namenode datanode',
    },
    {
      name: 'mapreduce-hdfs-read',
      title: 'HDFS: reading a file',
      keywords: 'GFS chunk block location byte range namenode datanode nearest replica',
    },
    {
      name: 'mapreduce-hdfs-append',
      title: 'HDFS: record append',
      keywords: 'GFS at least once lease primary padding duplicate retry',
    },
    {
      name: 'mapreduce-hdfs-silent',
      title: 'HDFS: two datanodes crash',
      keywords: 'heartbeat silent re-replication garbage collection delete namenode',
    },
    {
      name: 'mapreduce-hdfs-rebalance',
      title: 'HDFS: rebalancing',
      keywords: 'balancer disk full empty datanode move block threshold',
    },
    {
      name: 'mapreduce-hdfs-cluster',
      title: 'A MapReduce job on HDFS',
      keywords: 'cluster tasktracker datanode jobtracker rack locality',
    },
    { name: 'mapreduce-inverted-index', title: 'Inverted index', keywords: 'functions JavaScript search' },
    { name: 'mapreduce-grep', title: 'Grep', keywords: 'functions JavaScript pattern regular expression' },
    {
      name: 'mapreduce-average',
      title: 'A combiner that changes the result',
      keywords: 'functions JavaScript average mean wrong',
    },
    { name: 'mapreduce-text-file', title: 'Early fetching and the barrier', keywords: 'HDFS a whole text slowstart' },
    { name: 'mapreduce-worker-fails', title: 'A worker crash, with another text' },
    {
      name: 'mapreduce-join',
      title: 'Reduce-side join',
      group: EXAMPLE_JOBS_GROUP,
      keywords: 'SQL tables tag emit several input files',
    },
    {
      name: 'mapreduce-top-bigrams',
      title: 'Top-k bigrams in two jobs',
      group: EXAMPLE_JOBS_GROUP,
      keywords: 'chain stages n-gram most frequent combiner',
    },
    {
      name: 'mapreduce-secondary-sort',
      title: 'Secondary sort',
      group: EXAMPLE_JOBS_GROUP,
      keywords: 'composite key tuple partitioner comparator order of values',
    },
    {
      name: 'mapreduce-matrix',
      title: 'Matrix multiplication',
      group: EXAMPLE_JOBS_GROUP,
      keywords: 'product sparse tuple key',
    },
    {
      name: 'mapreduce-pagerank',
      title: 'PageRank',
      group: EXAMPLE_JOBS_GROUP,
      keywords: 'graph iteration rounds repeat chain links',
    },
    {
      name: 'mapreduce-challenge-backup',
      title: 'Make a backup task finish first',
      group: CHALLENGES,
      keywords: 'goal slow speculative straggler',
    },
    {
      name: 'mapreduce-challenge-again',
      title: 'Make a finished map task run again',
      group: CHALLENGES,
      keywords: 'goal crash re-execution',
    },
    {
      name: 'mapreduce-challenge-lost-block',
      title: 'Lose both replicas of a block',
      group: CHALLENGES,
      keywords: 'goal HDFS crash replication',
    },
  ],
  pages: [
    {
      id: 'scan',
      title: 'Sequential vs. random access',
      hint: 'Why reading a whole file can be faster than seeking',
      load: async () => (await import('./pages/sequential-access/SequentialAccessPage.tsx')).SequentialAccessPage,
      drawThumbnail: async (urlState, size) =>
        (await import('./pages/sequential-access/thumbnail.ts')).drawSequentialAccessThumbnail(urlState, size),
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
      drawThumbnail: async (urlState, size) =>
        (await import('./pages/barThumbnails.tsx')).drawScaleOutThumbnail(urlState, size),
    },
    {
      id: 'blocks',
      title: 'HDFS: a file in 64 MB blocks',
      hint: 'Blocks, replicas and record append in their real sizes',
      load: async () => (await import('./pages/blocks/StoredFilePage.tsx')).StoredFilePage,
      drawThumbnail: async (urlState, size) =>
        (await import('./pages/barThumbnails.tsx')).drawStoredFileThumbnail(urlState, size),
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
    experiments('Stragglers, worker crashes, scaling out'),
  ],
  blankScenario: 'mapreduce-new',
  readsText: true,
})
